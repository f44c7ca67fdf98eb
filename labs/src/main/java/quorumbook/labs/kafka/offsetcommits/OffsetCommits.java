package quorumbook.labs.kafka.offsetcommits;

import java.util.List;
import java.util.stream.IntStream;
import quorumbook.labs.Check;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Search;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.WorkerGroup;

/** Whether a consumer commits before or after processing decides whether a crash loses records or repeats them. */
public final class OffsetCommits extends Exercise {
    private static final String LEAST_READS = "atLeastOnce reads a topic";
    private static final String LEAST_COMMITS = "atLeastOnce has processed all records";
    private static final String LEAST_CRASHES = "atLeastOnce crashes";
    private static final String LEAST_IS_SLOW = "atLeastOnce crashes after a slow record";
    private static final String MOST_READS = "atMostOnce reads a topic";
    private static final String MOST_CRASHES = "atMostOnce crashes";

    public OffsetCommits() {
        super(named("kafka/offset-commits")
                .revision(2)
                .on(Topics.ONE_BROKER)
                .given(draw -> draw.word("topic", "orders-"))
                .setUp(WorkerGroup::prepare)
                .setUp(bench -> {
                    String topic = bench.given().value("topic");
                    Topics.create(bench, topic, 1);
                    Topics.append(
                            bench,
                            topic,
                            1,
                            IntStream.range(0, 5)
                                    .mapToObj(offset -> "order-" + offset)
                                    .toList());
                })
                .trial(2, OffsetCommits::trial));
    }

    private static void trial(Trial trial) throws Exception {
        trial.search(
                Search.when(LEAST_READS, run -> least(run).process()),
                Search.when(LEAST_COMMITS, run -> least(run).process().expectNextOffsetCommitted())
                        .startedEarly(),
                Search.when(LEAST_CRASHES, run -> least(run).crashAnywhere().expectNoneLost())
                        .budget(12),
                Search.when(
                                LEAST_IS_SLOW,
                                run -> least(run).crashAfterASlowRecord().expectNoneLost())
                        .startedEarly(),
                Search.when(
                                MOST_READS,
                                run -> most(run)
                                        .process()
                                        .expectNextOffsetCommitted()
                                        .expectNoneRepeated())
                        .startedEarly(),
                Search.when(MOST_CRASHES, run -> most(run).crashAnywhere().expectNoneRepeated())
                        .budget(12));
    }

    private static Orders least(Case run) throws Exception {
        return new Orders(run, "atLeastOnce");
    }

    private static Orders most(Case run) throws Exception {
        return new Orders(run, "atMostOnce");
    }

    @Override
    public List<Check> checks() {
        String processed = "records-are-processed";
        String committed = "next-offset-is-committed";
        return List.of(
                check(
                        processed,
                        "atLeastOnce processes the records of a topic",
                        Checks.callable(
                                "void atLeastOnce(String topic, String group) and "
                                        + "void atMostOnce(String topic, String group)",
                                Checks.completes(LEAST_READS))),
                check(
                                committed,
                                "atLeastOnce commits the offset of the next record to read",
                                Checks.completes(LEAST_COMMITS))
                        .after(processed),
                check(
                                "at-least-once-loses-nothing",
                                "atLeastOnce loses no record in a crash",
                                Checks.completes(LEAST_CRASHES, LEAST_IS_SLOW))
                        .after(committed),
                check(
                                "at-most-once-repeats-nothing",
                                "atMostOnce processes no record twice, even after a crash",
                                Checks.completes(MOST_READS, MOST_CRASHES))
                        .after(committed));
    }
}
