package quorumbook.labs.kafka.firstclient;

import java.util.Optional;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.WorkerGroup;

/** The first producer and consumer: a send is asynchronous, and a poll returns only some of the records. */
public final class FirstClient extends Exercise {
    static final Claim SENT = Claim.of(
                    "records-are-sent", "on a fast network, sendAll writes each key and value to the topic")
            .calling("void sendAll(String topic, Map<String, String> records) and "
                    + "List<String> readAll(String topic, String group, int count)");
    private static final Claim WAITS = Claim.of(
                    "send-waits-for-the-broker", "sendAll returns only when the broker has the records")
            .after(SENT);
    private static final Claim ALL_READ = Claim.of("all-records-are-read", "readAll returns a topic from its beginning")
            .after(SENT);

    public FirstClient() {
        super(named("kafka/first-client")
                .revision(2)
                .on(KRaft.combined(1))
                .given(draw -> draw.word("topic", "greetings-"))
                .setUp(WorkerGroup::prepare)
                .setUp(bench -> Topics.create(bench, bench.given().value("topic"), 1))
                .program(1, SENT, WAITS, ALL_READ)
                .independentSearches(
                        SENT.holdsWhen("records are sent", SendAllScenarios::sendTwice),
                        WAITS.holdsWhen("the network is slow", SendAllScenarios::sendOnSlowNetwork)
                                .budget(6),
                        WAITS.holdsWhen("the topic has two partitions", TwoPartitionsScenario::run)
                                .startedEarly()
                                .addedLater(),
                        ALL_READ.holdsWhen(
                                        "the topic was filled earlier",
                                        ReadAllScenarios::manyRecords,
                                        ReadAllScenarios::equalValues,
                                        ReadAllScenarios::severalCalls)
                                .startedEarly(),
                        ALL_READ.holdsWhen("joining the group is slow", ReadAllScenarios::afterASlowJoin)
                                .startedEarly(),
                        ALL_READ.holdsWhen(
                                        "the network is slow after the first records", ReadAllScenarios::withASlowFetch)
                                .startedEarly()
                                .addedLater(),
                        ALL_READ.holdsWhen("the records are in two partitions", ReadAllScenarios::twoPartitions)
                                .startedEarly()
                                .addedLater(),
                        SENT.holdsForOrdinaryData("sendAll gets varied entries", SendAllScenarios::ordinaryEntries),
                        ALL_READ.holdsForOrdinaryData("readAll gets varied records", ReadAllScenarios::ordinaryRecords))
                .onFailure(
                        SendAllScenarios.EACH_ENTRY,
                        "When sendAll returned, the topic did not have exactly the given records.")
                .onFailure(
                        ReadAllScenarios.EACH_VALUE, "readAll did not return each of the topic's values exactly once.")
                .onFailure(ReadAllScenarios.BOTH_PARTITIONS, "readAll did not finish on a topic with two partitions.")
                .onFailure(TwoPartitionsScenario.ALL_STORED, "sendAll returned before the broker had all the records.")
                .onFailure(ReadAllScenarios.KEEPS_POLLING, "readAll returned fewer values than the topic has.")
                .onFailure(
                        "after sendAll the topic has {0}",
                        "When sendAll returned, the topic did not have exactly the given records.")
                .onFailure(
                        "readAll returns the {0} values from {1} to {2}, each once",
                        "readAll did not return each of the topic's values exactly once.")
                .onFailure(
                        "it returned {3} of them, and {4} that were written while it waited",
                        "readAll returned new values, and {3} of the {0} earlier ones.")
                .onFailure(
                        "a later call of readAll returns the {0} values of its topic, each once",
                        "The first call of readAll was right, but a later call returned the wrong values.")
                .onFailure(
                        "readAll returns {0} values, of which two are equal",
                        "Two records had the same value, and readAll did not return one value for each record."));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit().shares(4, ALL_READ).shares(3, SENT, WAITS));
    }
}
