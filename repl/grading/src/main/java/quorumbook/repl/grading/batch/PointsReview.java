package quorumbook.repl.grading.batch;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.RequiredMethods;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.grading.report.SubmissionMark;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.rubric.Points;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.input.JavaWords;

/** Finds the submissions to one exercise whose points may be far from what a human grader would give. */
record PointsReview(LessonId exercise, StoredAttempts attempts, Rubric rubric, SamePrograms programs) {
    /** The least code of the learner's own that counts as an attempt: about two statements. */
    private static final int MIN_OWN_TOKENS = 25;

    private static final double HALF = 1.0 / 2;
    private static final double THIRD = 1.0 / 3;

    /** Returns the most specific reason to review the submission, if there is one. A late penalty is ignored. */
    Optional<SubmissionMark> of(AttemptResult result, String text) {
        if (!result.failsOrdinaryCheck() || !isRealAttempt(text)) {
            return Optional.empty();
        }
        if (hasAllMethods(text) && wasNotCallable(result)) {
            return Optional.of(SubmissionMark.NOT_COMPILED);
        }
        Points points = rubric.score(result);
        if (attempts.content().asksForProgram(exercise) && isBelow(HALF, points) && failsForOneReason(result)) {
            return Optional.of(SubmissionMark.ONE_CAUSE);
        }
        return isBelow(THIRD, points) ? Optional.of(SubmissionMark.FEW_POINTS) : Optional.empty();
    }

    /** Returns all members of each group of equal submissions whose points differ before any late penalty. Open points are skipped. */
    List<AttemptResult> equalWorkWithUnequalPoints(Map<AttemptResult, String> texts) {
        Map<List<String>, List<AttemptResult>> groups = new HashMap<>();
        texts.forEach((result, text) -> {
            if (!rubric.score(result).areOpen()) {
                groups.computeIfAbsent(SamePrograms.content(text), any -> new ArrayList<>())
                        .add(result);
            }
        });
        return groups.values().stream()
                .filter(this::differInPoints)
                .flatMap(List::stream)
                .toList();
    }

    private boolean differInPoints(List<AttemptResult> results) {
        return results.stream()
                        .map(result -> rubric.score(result).earned())
                        .distinct()
                        .count()
                > 1;
    }

    /** Whether the earned points are below that fraction of the maximum, even with all open points added. */
    private static boolean isBelow(double fraction, Points points) {
        return points.earned().add(points.open()).doubleValue()
                < fraction * points.max().doubleValue();
    }

    /** Whether the learner wrote something. The starter, the lesson's examples and predictions do not count. */
    private boolean isRealAttempt(String text) {
        CourseContent content = attempts.content();
        if (content.asksForProgram(exercise)) {
            return programs.ownTokens(text) >= MIN_OWN_TOKENS;
        }
        Set<String> examples = content.lesson(exercise).runs().stream()
                .flatMap(run -> run.source().lines())
                .map(String::strip)
                .collect(Collectors.toSet());
        return text.lines()
                .map(String::strip)
                .anyMatch(line -> !line.matches("|(//|/predict|/await).*") && !examples.contains(line));
    }

    private boolean hasAllMethods(String text) {
        List<String> methods =
                RequiredMethods.of(attempts.content().lab(exercise).orElseThrow());
        return !methods.isEmpty() && new JavaWords(text).names().toList().containsAll(methods);
    }

    private boolean wasNotCallable(AttemptResult result) {
        return attempts.history(result).stream()
                .flatMap(history -> history.events().stream())
                .anyMatch(Checks::saysNotCallable);
    }

    /** Compares the failure messages without numbers, which vary by case. Skips checks without events, such as a missing answer. */
    private static boolean failsForOneReason(AttemptResult result) {
        List<String> reasons = result.checks().stream()
                .filter(check ->
                        check.verdict() == Outcome.FAIL && !check.events().isEmpty())
                .map(check -> check.actual().replaceAll("\\w*\\d\\w*", ""))
                .toList();
        return reasons.size() > 1 && Set.copyOf(reasons).size() == 1;
    }
}
