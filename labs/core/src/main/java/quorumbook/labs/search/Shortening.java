package quorumbook.labs.search;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Sentence;
import quorumbook.labs.search.Counterexample.Kind;
import quorumbook.labs.search.Counterexample.Role;
import quorumbook.labs.search.Counterexample.Step;
import quorumbook.labs.text.Texts;
import quorumbook.labs.text.WorkerNames;

/** Shortens a failing case's timeline: merges repeated steps, and then keeps the steps with the most {@link Relevance}. */
final class Shortening {
    private static final int MIN_REPEATS = 3;

    /** More steps are tried than there are rows: a step that needs an extra "n more steps" row may not fit, while a later step does. */
    private static final int CANDIDATES_PER_ROW = 4;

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
            return List.of(more == 0 ? first : first.withText(Texts.of("{0} and {1} more", first.text(), more)));
        }
        return more < MIN_REPEATS
                ? run
                : List.of(first, Step.of(Kind.GAP, first.event(), "", Texts.of("(the same {0} more times)", more)));
    }

    private static boolean areAlike(Step first, Step next) {
        return first.role() == Role.NONE
                && next.role() == Role.NONE
                && first.worker().equals(next.worker())
                && first.thread().equals(next.thread())
                && first.source().equals(next.source())
                && mergeKey(first).isPresent()
                && mergeKey(first).equals(mergeKey(next));
    }

    private static boolean isComparedByText(Step step) {
        return step.kind() == Kind.REQUEST
                || (step.event() instanceof Event.ClientCalled event
                        && !event.call().isAnyOf("send"));
    }

    /** The key by which consecutive steps are merged. Empty for steps that must be shown individually. */
    private static Optional<String> mergeKey(Step step) {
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

    private List<Step> choose(int rows) {
        NavigableSet<Integer> keptIndices = changesOfFault();
        new Counterexample(steps).highlighted().map(steps::indexOf).ifPresent(keptIndices::add);
        for (int index : Relevance.nearest(steps, CANDIDATES_PER_ROW * rows)) {
            if (keptIndices.add(index)
                    && keptIndices.size() > 1
                    && withGaps(keptIndices).size() > rows) {
                keptIndices.remove(index);
            }
        }
        return withGaps(keptIndices);
    }

    /**
     * The steps at which a record fails with another error than before, and the last one at which a repeated disturbance gives way to
     * another. Disturbances that do not repeat are left to {@link Relevance}, because a walk has too many of them.
     */
    private NavigableSet<Integer> changesOfFault() {
        Map<String, Integer> changes = new HashMap<>();
        Map<String, String> errors = new HashMap<>();
        String disturbance = "";
        boolean isRepeated = false;
        for (int index = 0; index < steps.size(); index++) {
            Step step = steps.get(index);
            if (step.event() instanceof Event.Reported error
                    && step.failingRecord().isPresent()) {
                String before = errors.put(step.failingRecord().get(), error.what());
                if (before != null && !before.equals(error.what())) {
                    changes.put(step.failingRecord().get(), index);
                }
            } else if (step.kind() == Kind.DISTURBANCE) {
                if (isRepeated && !step.text().equals(disturbance)) {
                    changes.put("", index);
                }
                isRepeated = step.text().equals(disturbance);
                disturbance = step.text();
            }
        }
        return new TreeSet<>(changes.values());
    }

    private List<Step> withGaps(NavigableSet<Integer> keptIndices) {
        List<Step> shown = new ArrayList<>();
        int next = keptIndices.first();
        for (int index : keptIndices) {
            shown.addAll(collapseToGap(steps.subList(next, index)));
            shown.add(steps.get(index));
            next = index + 1;
        }
        shown.addAll(collapseToGap(steps.subList(next, steps.size())));
        return shown;
    }

    private List<Step> collapseToGap(List<Step> skipped) {
        return skipped.size() < 2 ? skipped : List.of(gap(skipped));
    }

    /** The row that replaces skipped steps. If one worker made them all, the row names it, to show that other workers were idle. */
    private Step gap(List<Step> skipped) {
        String worker = skipped.get(0).worker();
        if (!worker.isEmpty()
                && skipped.stream().allMatch(step -> step.worker().equals(worker))
                && steps.stream()
                        .anyMatch(step ->
                                !step.worker().isEmpty() && !step.worker().equals(worker))) {
            return Step.of(
                    Kind.GAP,
                    skipped.get(0).event(),
                    "",
                    Texts.of("({0} more steps of {1})", skipped.size(), WorkerNames.translatable(worker)));
        }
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
