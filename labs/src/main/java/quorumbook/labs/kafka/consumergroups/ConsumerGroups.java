package quorumbook.labs.kafka.consumergroups;

import java.util.List;
import java.util.stream.IntStream;
import quorumbook.labs.Check;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Search;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.WorkerGroup;

/** The members of a group share a topic's partitions, which move in a rebalance under either protocol. */
public final class ConsumerGroups extends Exercise {
    private static final String ALONE = "one consumer reads the topic";
    private static final String MEMBER = "the first consumer has started";
    private static final String JOIN = "a second consumer joins";
    private static final String BUSY_JOIN = "a consumer joins while records arrive";
    private static final String THIRD_JOIN = "a third consumer joins";
    private static final String MOVES = "partitions get a new owner";

    public ConsumerGroups() {
        super(named("kafka/consumer-groups")
                .revision(2)
                .on(Topics.ONE_BROKER)
                .given(draw -> draw.word("topic", "clicks-"))
                .setUp(WorkerGroup::prepare)
                .setUp(bench -> {
                    String topic = bench.given().value("topic");
                    Topics.create(bench, topic, Clicks.PARTITIONS);
                    Topics.append(
                            bench,
                            topic,
                            Clicks.PARTITIONS,
                            IntStream.range(0, 2 * Clicks.PARTITIONS)
                                    .mapToObj(number -> "click-" + number)
                                    .toList());
                })
                .search(
                        3,
                        withEachProtocol(ALONE, TestedGroup::readAlone),
                        withEachProtocol(MEMBER, TestedGroup::becomeAMember).startedEarly(),
                        withEachProtocol(JOIN, TestedGroup::joinWhileIdle).startedEarly(),
                        withEachProtocol(BUSY_JOIN, TestedGroup::joinWhileBusy).startedEarly(),
                        Search.when(THIRD_JOIN, run -> new TestedGroup(run, "classic").joinTwice())
                                .startedEarly(),
                        withEachProtocol(MOVES, TestedGroup::joinAndCrash).startedEarly()));
    }

    private static Search withEachProtocol(String phase, Step<TestedGroup> scenario) {
        return Search.when(
                phase,
                run -> scenario.run(new TestedGroup(run, "classic")),
                run -> scenario.run(new TestedGroup(run, "consumer")));
    }

    @Override
    public List<Check> checks() {
        String processed = "records-are-processed";
        String member = "consumer-joins-the-group";
        return List.of(
                check(
                        processed,
                        "consume processes the records of all partitions",
                        Checks.callable(
                                "void consume(String topic, String group, String protocol)", Checks.completes(ALONE))),
                check(member, "consume joins the given group with the given protocol", Checks.completes(MEMBER))
                        .after(processed),
                check(
                                "rebalance-repeats-nothing",
                                "no record is processed twice when a consumer joins",
                                Checks.completes(JOIN, BUSY_JOIN, THIRD_JOIN))
                        .after(member),
                check(
                                "partitions-are-tracked",
                                "each consumer reports the partitions that it owns, after a join and after a crash",
                                Checks.completes(MOVES))
                        .after(member));
    }
}
