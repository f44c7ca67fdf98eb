package quorumbook.repl.classroom.view;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import quorumbook.repl.classroom.protocol.CheckSummary;
import quorumbook.repl.classroom.protocol.ExerciseProgress;
import quorumbook.repl.classroom.room.Curriculum;
import quorumbook.repl.grading.report.KnownMistakes;

/** A check that fails for some learners who have not passed its exercise, and the known mistakes behind it. */
public record CommonFailure(String exercise, String check, String claim, int learners, List<Mistake> mistakes) {
    /** More wrong answers than this look alike mostly if nothing was done, and then their names mislead. */
    private static final int MOST_ALIKE = 3;

    /** @param why the author's explanation; empty if several wrong answers look alike */
    public record Mistake(String name, String why, int learners) {}

    /** The most frequent first. */
    static List<CommonFailure> in(Curriculum.Exercise exercise, List<LearnerStatus> learners) {
        List<CheckSummary> checks = learners.stream()
                .flatMap(each -> each.learner().progress(exercise.id()).stream())
                .filter(progress -> !progress.passed())
                .map(ExerciseProgress::lastCheck)
                .flatMap(Optional::stream)
                .toList();
        List<CommonFailure> failures = new ArrayList<>();
        exercise.claims().forEach((id, claim) -> {
            List<CheckSummary> failing =
                    checks.stream().filter(check -> check.failed().contains(id)).toList();
            if (!failing.isEmpty()) {
                failures.add(
                        new CommonFailure(exercise.name(), id, claim, failing.size(), mistakes(exercise, id, failing)));
            }
        });
        failures.sort(Comparator.comparingInt(CommonFailure::learners).reversed());
        return failures;
    }

    /** A mistake that fails several checks is listed under the first. */
    private static List<Mistake> mistakes(Curriculum.Exercise exercise, String check, List<CheckSummary> failing) {
        Map<String, Integer> counts = new TreeMap<>();
        failing.stream()
                .filter(each -> each.failed().get(0).equals(check))
                .forEach(each -> each.mistake().ifPresent(digest -> counts.merge(digest, 1, Integer::sum)));
        List<Mistake> mistakes = new ArrayList<>();
        counts.forEach((digest, count) -> {
            List<KnownMistakes.Mistake> alike = exercise.mistakes().getOrDefault(digest, List.of());
            if (!alike.isEmpty() && alike.size() <= MOST_ALIKE) {
                String names = alike.stream().map(KnownMistakes.Mistake::name).collect(Collectors.joining(" or "));
                mistakes.add(new Mistake(names, alike.size() == 1 ? alike.get(0).why() : "", count));
            }
        });
        mistakes.sort(Comparator.comparingInt(Mistake::learners).reversed());
        return mistakes;
    }
}
