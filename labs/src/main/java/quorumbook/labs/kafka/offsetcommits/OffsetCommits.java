package quorumbook.labs.kafka.offsetcommits;

import static quorumbook.labs.kit.Verdicts.pass;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.WorkerGroup;

/** Whether a consumer commits before or after processing decides whether a crash loses records or repeats them. */
public final class OffsetCommits extends Exercise {
    public OffsetCommits() {
        super(named("kafka/offset-commits")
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
                .trial(2, CrashScenario::run));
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
                                Checks.completes(CrashScenario.LEAST_READS))),
                check(
                                committed,
                                "atLeastOnce commits the offset of the next record to read",
                                Checks.completes(CrashScenario.LEAST_COMMITS))
                        .after(processed),
                check(
                                "at-least-once-loses-nothing",
                                "atLeastOnce loses no record in a crash",
                                OffsetCommits::nothingIsLost)
                        .after(committed),
                check(
                                "at-most-once-repeats-nothing",
                                "atMostOnce processes no record twice, even after a crash",
                                OffsetCommits::nothingIsRepeated)
                        .after(committed));
    }

    private static Verdict nothingIsLost(Evidence evidence) {
        Evidence phase = evidence.phase(CrashScenario.LEAST_CRASHES);
        String interrupted = phase.get(CrashScenario.INTERRUPTED);
        String committed = phase.get(CrashScenario.COMMITTED);
        List<String> finished = new ArrayList<>(WorkerGroup.processed(phase));
        // Its first report is the call that the crash interrupted.
        finished.remove(interrupted);
        List<String> lost = new ArrayList<>(phase.get(CrashScenario.BATCH));
        lost.removeAll(finished);
        return lost.isEmpty()
                ? pass("killed while processing {0}; the next consumer continued at offset {1}", interrupted, committed)
                : phase.expected(
                                "after a crash while processing {0}, the next consumer processes it again", interrupted)
                        .at(CrashScenario.COMMITTED)
                        .actual("the committed offset was {0}, and these records were lost: {1}", committed, lost);
    }

    private static Verdict nothingIsRepeated(Evidence evidence) {
        List<String> values = new ArrayList<>(WorkerGroup.processed(evidence.phase(CrashScenario.MOST_READS)));
        Evidence phase = evidence.phase(CrashScenario.MOST_CRASHES);
        values.addAll(WorkerGroup.processed(phase));
        String interrupted = phase.get(CrashScenario.INTERRUPTED);
        String committed = phase.get(CrashScenario.COMMITTED);
        List<String> repeated = WorkerGroup.repeated(values);
        return repeated.isEmpty()
                ? pass("killed while processing {0}; the next consumer continued at offset {1}", interrupted, committed)
                : phase.expected("after a crash while processing {0}, no record is processed twice", interrupted)
                        .at(CrashScenario.COMMITTED)
                        .actual(
                                "the committed offset was {0}, and these records were repeated: {1}",
                                committed, repeated);
    }
}
