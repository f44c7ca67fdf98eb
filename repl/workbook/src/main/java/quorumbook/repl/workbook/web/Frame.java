package quorumbook.repl.workbook.web;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One step of the attempt that the page can show.
 *
 * @param id grows with each frame of a recording
 * @param captions what changed; empty if only counters did
 */
record Frame(long id, Instant at, List<Caption> captions, ClusterState state) {
    /** Whether a fault, a vote, a change of roles or a check happened in it. */
    boolean isKey() {
        return captions.stream().anyMatch(caption -> caption.kind() != Caption.Kind.DATA);
    }

    /** Whether both have the same changes of data, however many times. */
    boolean repeats(Frame other) {
        return !isKey() && texts().equals(other.texts());
    }

    private List<String> texts() {
        return captions.stream().map(Caption::text).toList();
    }

    /** This frame, with the counts of a frame that {@link #repeats} it added. */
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
