package quorumbook.repl.classroom.view;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.protocol.CheckSummary;
import quorumbook.repl.classroom.protocol.ExerciseProgress;
import quorumbook.repl.classroom.room.Curriculum;
import quorumbook.repl.grading.report.KnownMistakes;

/**
 * A check that fails for some learners who have not passed its exercise, and the known mistakes that cause the failure.
 *
 * @param link the URL of the recorded wrong answer that this check catches and that shares the most wrong predictions with these learners
 */
public record CommonFailure(
        String exercise, String check, String claim, int learners, List<Mistake> mistakes, Optional<String> link) {
    /**
     * @param why the author's explanation; empty if {@code name} lists several wrong answers
     * @param link the URL of the mistake's recorded case
     */
    public record Mistake(String name, String why, int learners, String link) {}

    /** Returns the failures of the exercise, the most frequent first. */
    static List<CommonFailure> in(Curriculum.Exercise exercise, List<LearnerStatus> learners) {
        List<ExerciseProgress> unsolvedProgress = learners.stream()
                .flatMap(each -> each.learner().progress(exercise.id()).stream())
                .filter(progress -> !progress.passed() && progress.lastCheck().isPresent())
                .toList();
        List<CommonFailure> failures = new ArrayList<>();
        exercise.claims().forEach((id, claim) -> {
            List<ExerciseProgress> failing = unsolvedProgress.stream()
                    .filter(each -> lastCheck(each).failed().contains(id))
                    .toList();
            if (!failing.isEmpty()) {
                List<KnownMistakes.Mistake> caughtMistakes = RecordedCase.mistakes(exercise).stream()
                        .filter(each -> each.caughtBy().equals(id))
                        .toList();
                failures.add(new CommonFailure(
                        exercise.name(),
                        id,
                        claim,
                        failing.size(),
                        mistakes(exercise, id, failing),
                        closest(caughtMistakes, failing).map(each -> RecordedCase.link(exercise, each))));
            }
        });
        failures.sort(Comparator.comparingInt(CommonFailure::learners).reversed());
        return failures;
    }

    private static CheckSummary lastCheck(ExerciseProgress progress) {
        return progress.lastCheck().orElseThrow();
    }

    /** Returns the candidate that shares the most wrong predictions with these learners. On a tie, the first candidate wins. */
    private static Optional<KnownMistakes.Mistake> closest(
            List<KnownMistakes.Mistake> candidates, List<ExerciseProgress> learners) {
        return candidates.stream()
                .min(Comparator.comparingLong(mistake -> -learners.stream()
                        .mapToLong(each -> mistake.countSharedPredictions(each.predictions()))
                        .sum()));
    }

    /** Returns the learners' known mistakes for {@code check}. A mistake that fails several checks is listed only under the first check. */
    private static List<Mistake> mistakes(Curriculum.Exercise exercise, String check, List<ExerciseProgress> failing) {
        Map<String, Integer> counts = new TreeMap<>();
        failing.stream()
                .map(CommonFailure::lastCheck)
                .filter(each -> each.failed().get(0).equals(check))
                .forEach(each -> each.mistake().ifPresent(digest -> counts.merge(digest, 1, Integer::sum)));
        List<Mistake> mistakes = new ArrayList<>();
        counts.forEach((digest, count) -> {
            List<KnownMistakes.Mistake> sameDigestMistakes = exercise.mistakes().getOrDefault(digest, List.of());
            Optional<KnownMistakes.Mistake> typical = KnownMistakes.typical(sameDigestMistakes);
            if (typical.isPresent()) {
                String name = Texts.of("{0}, or similar", typical.get().name());
                mistakes.add(new Mistake(name, typical.get().why(), count, RecordedCase.link(exercise, typical.get())));
            } else if (!sameDigestMistakes.isEmpty() && sameDigestMistakes.size() <= KnownMistakes.MAX_LISTED) {
                String names = sameDigestMistakes.stream()
                        .map(KnownMistakes.Mistake::name)
                        .collect(Texts.joining(" or "));
                String why = sameDigestMistakes.size() == 1
                        ? sameDigestMistakes.get(0).why()
                        : "";
                mistakes.add(new Mistake(
                        names,
                        why,
                        count,
                        RecordedCase.link(
                                exercise, closest(sameDigestMistakes, failing).orElseThrow())));
            }
        });
        mistakes.sort(Comparator.comparingInt(Mistake::learners).reversed());
        return mistakes;
    }
}
