package quorumbook.repl.batch;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.repl.grading.gradebook.Entries;
import quorumbook.repl.grading.intake.Handed;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.result.AttemptResult;

/**
 * What the pages show: the verdicts of this run, and those of earlier runs into the same folder. A verdict stays until that
 * exercise of that learner is judged again, so it may be about something else than what is handed in now. Then a sentence
 * says so.
 *
 * @param results one at most for each learner and exercise
 */
public record StaleVerdicts(List<AttemptResult> results) {
    /** More of them would fill the screen; the pages have them all. */
    private static final int MOST_NAMES = 12;

    /**
     * A sentence on the verdicts whose submissions are gone, and one on those with a newer submission.
     *
     * @param unjudged open results for work that would otherwise be shown as not handed in
     */
    public record Found(Optional<String> left, Optional<String> overtaken, List<AttemptResult> unjudged) {
        /** The stored results, with the open ones in place of the missing. */
        List<AttemptResult> complete(List<AttemptResult> stored) {
            Map<List<String>, AttemptResult> all = new LinkedHashMap<>();
            Stream.concat(stored.stream(), unjudged.stream())
                    .forEach(each -> all.put(List.of(each.learner(), each.exercise()), each));
            return List.copyOf(all.values());
        }
    }

    /** Reads the submissions again, since grading may have taken hours. */
    Found find(GradeClass group) throws IOException {
        try {
            List<Intake> now = GradeInput.find(group.request(), exercises(), group.downloads())
                    .intakes()
                    .learners();
            // A download is not expected to have the work of other assignments.
            StaleVerdicts expected = new StaleVerdicts(results.stream()
                    .filter(each ->
                            group.downloads().all().isEmpty() || group.isDownloaded(each.learner(), each.exercise()))
                    .filter(each -> !group.handIns().isCopy(each))
                    .toList());
            return new Found(expected.left(now), overtaken(now), unjudged(now));
        } catch (IllegalArgumentException e) {
            // All submissions were removed meanwhile. Their verdicts still count.
            return new Found(Optional.empty(), Optional.empty(), List.of());
        }
    }

    /** A course site's uploads are left out, because their other files are copies from other weeks. */
    private List<AttemptResult> unjudged(List<Intake> now) {
        Map<String, AttemptResult> ofExercise = new TreeMap<>();
        results.forEach(each -> ofExercise.put(each.exercise(), each));
        Set<List<String>> handedIn = results.stream()
                .filter(each -> !each.nothingHandedIn())
                .map(each -> List.of(each.learner(), each.exercise()))
                .collect(Collectors.toSet());

        return now.stream()
                .filter(intake -> !intake.isFromCourseSite())
                .flatMap(intake -> ofExercise.values().stream()
                        .filter(like -> intake.exercises().get(like.exercise()) instanceof Handed.Text
                                && !handedIn.contains(List.of(intake.learner(), like.exercise())))
                        .map(like -> Entries.derived(
                                intake.learner(), like, AttemptResult.NOT_GRADED_YET, AttemptResult.Blame.NOBODY)))
                .toList();
    }

    /** Those that the pages show. */
    List<String> exercises() {
        return results.stream().map(AttemptResult::exercise).distinct().toList();
    }

    /** Whose later submissions nobody has judged: they came while others were, or belong to an exercise of an earlier run. */
    Optional<String> overtaken(List<Intake> now) {
        Set<List<String>> judged = results.stream()
                .map(result -> List.of(result.learner(), result.exercise(), result.submitted()))
                .collect(Collectors.toSet());
        Map<String, Set<String>> later = new TreeMap<>();
        for (Intake each : now) {
            each.exercises().forEach((exercise, handed) -> {
                String sha256 = handed instanceof Handed.Text text ? text.sha256() : "";
                if (isOpened(handed) && !judged.contains(List.of(each.learner(), exercise, sha256))) {
                    note(later, exercise, each.learner());
                }
            });
        }
        return sentence(
                "Other submissions than those judged are there now: ",
                later,
                ". Grade these exercises to judge them too.");
    }

    /** Whose verdicts stay although the file is gone, or the learner. */
    Optional<String> left(List<Intake> now) {
        Map<String, Set<String>> there =
                now.stream().collect(Collectors.toMap(Intake::learner, StaleVerdicts::handedIn));
        Map<String, Set<String>> left = new TreeMap<>();
        for (AttemptResult each : results) {
            boolean isThere = there.getOrDefault(each.learner(), Set.of()).contains(each.exercise())
                    || there.containsKey(each.learner()) && each.submitted().isEmpty();
            if (!isThere) {
                // Missing work is named once, not for each exercise of the course.
                note(left, each.submitted().isEmpty() ? "the missing work" : each.exercise(), each.learner());
            }
        }
        return sentence(
                "Not handed in now, and on the pages as judged earlier: ",
                left,
                ". To take one off, delete its folder in receipts.");
    }

    private static Set<String> handedIn(Intake learner) {
        return learner.exercises().entrySet().stream()
                .filter(each -> isOpened(each.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Otherwise nobody knows whether the exercise is in it. */
    private static boolean isOpened(Handed handed) {
        return !(handed instanceof Handed.Unopened);
    }

    private static void note(Map<String, Set<String>> learners, String exercise, String learner) {
        learners.computeIfAbsent(exercise, any -> new LinkedHashSet<>()).add(learner);
    }

    private static Optional<String> sentence(String beginning, Map<String, Set<String>> learners, String end) {
        return learners.isEmpty()
                ? Optional.empty()
                : Optional.of(learners.entrySet().stream()
                        .map(each -> each.getKey() + " of " + names(each.getValue()))
                        .collect(Collectors.joining("; ", beginning, end)));
    }

    private static String names(Set<String> learners) {
        return learners.size() <= MOST_NAMES ? String.join(", ", learners) : learners.size() + " learners";
    }
}
