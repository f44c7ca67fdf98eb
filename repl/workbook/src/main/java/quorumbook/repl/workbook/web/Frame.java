package quorumbook.repl.workbook.web;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The state of the cluster at one time of an attempt, for the live page. The learner can step back through the frames.
 *
 * @param id increases with each frame of an attempt
 * @param captions descriptions of what changed; empty if only values such as offsets or zxids changed
 */
record Frame(long id, Instant at, List<Caption> captions, ClusterState state) {
    /** Whether a fault, a repair, a vote, a role change or a check happened in this frame, and not only changes of data. */
    boolean hasMajorEvent() {
        return captions.stream().anyMatch(caption -> caption.kind() != Caption.Kind.DATA);
    }

    /** Whether this frame has only changes of data, and {@code other} has the same captions. The captions' counts are ignored. */
    boolean repeats(Frame other) {
        return !hasMajorEvent() && texts().equals(other.texts());
    }

    private List<String> texts() {
        return captions.stream().map(Caption::text).toList();
    }

    /** A copy of this frame, in which each caption's count is increased by its count in {@code repetition}. */
    Frame plus(Frame repetition) {
        List<Caption> sums = IntStream.range(0, captions.size())
                .mapToObj(index ->
                        captions.get(index).plus(repetition.captions.get(index).times()))
                .toList();
        return new Frame(id, at, sums, state);
    }

    Frame without(String caption) {
        List<Caption> others =
                captions.stream().filter(each -> !each.text().equals(caption)).toList();
        return new Frame(id, at, others, state);
    }
}
