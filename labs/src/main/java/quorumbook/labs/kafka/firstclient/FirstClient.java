package quorumbook.labs.kafka.firstclient;

import java.util.List;
import quorumbook.labs.Check;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Search;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.WorkerGroup;

/** The first producer and consumer: a send is asynchronous, and a poll returns only some of the records. */
public final class FirstClient extends Exercise {
    static final String SIGNATURES = "void sendAll(String topic, Map<String, String> records) and "
            + "List<String> readAll(String topic, String group, int count)";

    private static final String SEND = "records are sent";
    private static final String SLOW_SEND = "the network is slow";
    private static final String READ = "the topic was filled earlier";
    private static final String SLOW_JOIN = "joining the group is slow";

    public FirstClient() {
        super(named("kafka/first-client")
                .revision(2)
                .on(KRaft.combined(1))
                .given(draw -> draw.word("topic", "greetings-"))
                .setUp(WorkerGroup::prepare)
                .setUp(bench -> Topics.create(bench, bench.given().value("topic"), 1))
                .search(
                        1,
                        Search.when(SEND, Sending::twice),
                        Search.when(SLOW_SEND, Sending::slowly).budget(6),
                        Search.when(READ, Reading::manyRecords).startedEarly(),
                        Search.when(SLOW_JOIN, Reading::afterASlowJoin).startedEarly()));
    }

    @Override
    public List<Check> checks() {
        String sent = "records-are-sent";
        return List.of(
                check(
                        sent,
                        "sendAll writes each key and value to the topic",
                        Checks.callable(SIGNATURES, Checks.completes(SEND))),
                check(
                                "send-waits-for-the-broker",
                                "sendAll returns only when the broker has the records",
                                Checks.completes(SLOW_SEND))
                        .after(sent),
                check(
                                "all-records-are-read",
                                "readAll returns a topic from its beginning",
                                Checks.completes(READ, SLOW_JOIN))
                        .after(sent));
    }
}
