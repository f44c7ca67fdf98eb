package quorumbook.labs.legacy;

import static quorumbook.labs.kit.Verdicts.pass;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.WorkerGroup;

/** Judges stored histories of revision 1 of the exercise {@code kafka/offset-commits}. */
final class OffsetCommitsJudges {
    private static final Note<List<String>> BATCH = Note.words("batch of the crash", " ");
    private static final Note<String> INTERRUPTED = Note.text("killed while processing");
    private static final Note<String> COMMITTED = Note.text("committed offset at the crash");

    private OffsetCommitsJudges() {}

    static Map<String, Judge> judges() {
        return Map.of(
                "next-offset-is-committed",
                Checks.completes("atLeastOnce has processed offsets 0 to 4"),
                "at-least-once-loses-nothing",
                OffsetCommitsJudges::nothingIsLost,
                "at-most-once-repeats-nothing",
                OffsetCommitsJudges::nothingIsRepeated);
    }

    private static Verdict nothingIsLost(Evidence evidence) {
        Evidence phase = evidence.phase("atLeastOnce crashes");
        String interruptedRecord = phase.get(INTERRUPTED);
        String committed = phase.get(COMMITTED);
        List<String> finished = new ArrayList<>(WorkerGroup.processed(phase));
        // Remove only the first report of this record, which belongs to the call that the crash interrupted.
        finished.remove(interruptedRecord);
        List<String> lost = new ArrayList<>(phase.get(BATCH));
        lost.removeAll(finished);
        return lost.isEmpty()
                ? pass(
                        "killed while processing {0}; the next consumer continued at offset {1}",
                        interruptedRecord, committed)
                : phase.expected(
                                "after a crash while processing {0}, the next consumer processes it again",
                                interruptedRecord)
                        .at(COMMITTED)
                        .actual("the committed offset was {0}, and these records were lost: {1}", committed, lost);
    }

    private static Verdict nothingIsRepeated(Evidence evidence) {
        List<String> values = new ArrayList<>(WorkerGroup.processed(evidence.phase("atMostOnce reads offsets 0 to 4")));
        Evidence phase = evidence.phase("atMostOnce crashes");
        values.addAll(WorkerGroup.processed(phase));
        String interruptedRecord = phase.get(INTERRUPTED);
        String committed = phase.get(COMMITTED);
        List<String> repeated = WorkerGroup.repeated(values);
        return repeated.isEmpty()
                ? pass(
                        "killed while processing {0}; the next consumer continued at offset {1}",
                        interruptedRecord, committed)
                : phase.expected("after a crash while processing {0}, no record is processed twice", interruptedRecord)
                        .at(COMMITTED)
                        .actual(
                                "the committed offset was {0}, and these records were repeated: {1}",
                                committed, repeated);
    }
}
