package quorumbook.labs.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Sentence;
import quorumbook.labs.search.Counterexample.Kind;
import quorumbook.labs.search.Counterexample.Role;
import quorumbook.labs.search.Counterexample.Step;
import quorumbook.labs.text.Texts;

/** Keeps the steps nearest to the cause, to the first two disturbances, to the last related steps and to the end. */
final class Shortening {
    /** What came earlier than this before the first disturbance is usually the case's set-up. */
    private static final int MAX_LEAD_IN = 4;

    private static final int MAX_RELATED = 3;
    private static final int MIN_REPEATS = 3;

    /** How much less the neighbours of a related step count than those of the others. */
    private static final int RELATED_DISTANCE = 4;

    private final List<Step> steps;

    private Shortening(List<Step> steps) {
        this.steps = steps;
    }

    static List<Step> of(List<Step> steps, int rows) {
        List<Step> merged = withRunsMerged(steps);
        return merged.size() <= rows ? merged : new Shortening(merged).choose(rows);
    }

    private static List<Step> withRunsMerged(List<Step> steps) {
        List<Step> merged = new ArrayList<>();
        int from = 0;
        while (from < steps.size()) {
            int to = from + 1;
            while (to < steps.size() && areAlike(steps.get(from), steps.get(to))) {
                to++;
            }
            merged.addAll(merged(steps.subList(from, to)));
            from = to;
        }
        return merged;
    }

    private static List<Step> merged(List<Step> run) {
        Step first = run.get(0);
        int more = run.size() - 1;
        if (!isComparedByText(first)) {
            return List.of(more == 0 ? first : first.saying(Texts.of("{0} and {1} more", first.text(), more)));
        }
        return more < MIN_REPEATS
                ? run
                : List.of(first, Step.of(Kind.GAP, first.event(), "", Texts.of("(the same {0} more times)", more)));
    }

    private static boolean areAlike(Step first, Step next) {
        return first.role() == Role.NONE
                && next.role() == Role.NONE
                && first.worker().equals(next.worker())
                && first.source().equals(next.source())
                && series(first).isPresent()
                && series(first).equals(series(next));
    }

    private static boolean isComparedByText(Step step) {
        return step.kind() == Kind.REQUEST
                || (step.event() instanceof Event.ClientCalled event
                        && !event.call().is("send"));
    }

    /** What a program does for each record, or again and again. Other steps matter one by one. */
    private static Optional<String> series(Step step) {
        if (isComparedByText(step)) {
            return Optional.of(step.text() + " " + step.reply());
        }
        if (step.event() instanceof Event.ClientCalled event) {
            return Optional.of(
                    step.at().equals(event.at()) ? "send" : event.call().errorType());
        }
        return step.event() instanceof Event.Reported report && report.what().equals("processed")
                ? Optional.of(report.what())
                : Optional.empty();
    }

    private List<Integer> indices(Predicate<Step> test) {
        return IntStream.range(0, steps.size())
                .filter(index -> test.test(steps.get(index)))
                .boxed()
                .toList();
    }

    private List<Step> choose(int rows) {
        SortedSet<Integer> kept = new TreeSet<>(indices(step -> step.role() == Role.CAUSE));
        kept.add(steps.size() - 1);
        List<Integer> disturbances = indices(step -> step.kind() == Kind.DISTURBANCE);
        List<Integer> scenario = indices(step -> step.kind() == Kind.SCENARIO);
        // Without a disturbance, what the program has mishandled is most likely the last thing that the lab did.
        List<Integer> triggers = disturbances.isEmpty() ? last(scenario, 2) : disturbances;
        List<Integer> anchors =
                Stream.concat(triggers.stream().limit(2), kept.stream()).toList();
        List<Integer> related = last(indices(step -> step.role() == Role.RELATED), MAX_RELATED);
        int setUp = disturbances.isEmpty() ? 0 : disturbances.get(0) - MAX_LEAD_IN;
        List<Integer> candidates = IntStream.range(0, steps.size())
                .boxed()
                .sorted(Comparator.comparing((Integer index) -> index < setUp && !related.contains(index))
                        .thenComparingInt(index ->
                                Math.min(distance(anchors, index), 1 + RELATED_DISTANCE * distance(related, index))))
                .toList();
        for (int index : candidates) {
            if (kept.add(index) && withGaps(kept).size() > rows) {
                kept.remove(index);
            }
        }
        return withGaps(kept);
    }

    private static List<Integer> last(List<Integer> indices, int count) {
        return indices.subList(Math.max(0, indices.size() - count), indices.size());
    }

    private int distance(List<Integer> anchors, int index) {
        return anchors.stream()
                .mapToInt(anchor -> Math.abs(anchor - index))
                .min()
                .orElse(steps.size());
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
        return Step.of(
                Kind.GAP,
                skipped.get(0).event(),
                "",
                Sentence.of(template, skipped.size(), disturbances).toString());
    }
}
