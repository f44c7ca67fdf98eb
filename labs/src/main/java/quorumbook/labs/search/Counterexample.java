package quorumbook.labs.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Sentence;
import quorumbook.labs.output.SourceLine;

/** The steps of the case in which a search found a failure: numbered requests with their replies, and what happened between them. */
public record Counterexample(List<Step> steps) {
    /** What came earlier than this before the first disturbance is usually the case's set-up. */
    private static final int MAX_LEAD_IN = 4;

    public Counterexample {
        steps = List.copyOf(steps);
    }

    public enum Kind {
        REQUEST,
        /** A report, a watch event or the end of a call. */
        PROGRAM,
        /** Something that the scenario does in every case. */
        SCENARIO,
        DISTURBANCE,
        /** Stands for steps that are left out. */
        GAP
    }

    /** @param number counts the requests; 0 for other steps */
    public record Step(Kind kind, int number, String worker, String text, String reply, Optional<SourceLine> source) {}

    /** @param failure the indices of the events at which a check failed; empty unless the last of them is in a search's case */
    public static Optional<Counterexample> at(History history, List<Integer> failure) {
        List<Event> events = history.events();
        int last = failure.stream().filter(index -> index < events.size()).reduce(-1, Math::max);
        for (int index = last; index >= 0 && !(events.get(index) instanceof Event.Phase); index--) {
            if (events.get(index) instanceof Event.Searched search && search.endedEarly()) {
                return Optional.of(new Counterexample(Steps.of(events.subList(index + 1, last + 1))))
                        .filter(example -> !example.steps.isEmpty());
            }
        }
        return Optional.empty();
    }

    /** At most so many steps: those nearest to the first two disturbances and to the end. */
    public Counterexample shortenedTo(int rows) {
        List<Integer> anchors = IntStream.concat(
                        IntStream.range(0, steps.size())
                                .filter(index -> steps.get(index).kind() == Kind.DISTURBANCE)
                                .limit(2),
                        IntStream.of(steps.size() - 1))
                .boxed()
                .toList();
        int from = anchors.size() > 1 && steps.size() > rows ? Math.max(0, anchors.get(0) - MAX_LEAD_IN) : 0;
        SortedSet<Integer> kept = new TreeSet<>();
        for (int index : IntStream.range(from, steps.size())
                .boxed()
                .sorted(Comparator.comparingInt(index -> anchors.stream()
                        .mapToInt(anchor -> Math.abs(anchor - index))
                        .min()
                        .orElseThrow()))
                .toList()) {
            kept.add(index);
            if (withGaps(kept).size() > rows) {
                kept.remove(index);
                break;
            }
        }
        return new Counterexample(withGaps(kept));
    }

    private List<Step> withGaps(SortedSet<Integer> kept) {
        List<Step> shown = new ArrayList<>();
        int next = kept.first();
        for (int index : kept) {
            List<Step> skipped = steps.subList(next, index);
            shown.addAll(skipped.size() < 2 ? skipped : List.of(gap(skipped)));
            shown.add(steps.get(index));
            next = index + 1;
        }
        return shown;
    }

    private static Step gap(List<Step> skipped) {
        long disturbances =
                skipped.stream().filter(step -> step.kind() == Kind.DISTURBANCE).count();
        String template = disturbances == 0 ? "({0} more steps)" : "({0} more steps; disturbances among them: {1})";
        return new Step(
                Kind.GAP,
                0,
                "",
                Sentence.of(template, skipped.size(), disturbances).toString(),
                "",
                Optional.empty());
    }
}
