package quorumbook.repl.grading.rubric;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.ExtendedCheck;
import quorumbook.labs.history.Sentence;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.grading.result.Outcome;

/**
 * A stored result, adapted to the current rubric's setting for the optional extended check. That setting may have changed since the run. If
 * the extended check gives no points, a note replaces it, so that it neither fails the exercise nor leaves the points undecided.
 */
record ExtendedResult(AttemptResult result, Adjustment note) {
    static ExtendedResult of(AttemptResult stored, ExerciseRubric rubric) {
        if (!rubric.hasExtended() || stored.checks().isEmpty()) {
            return new ExtendedResult(stored, Adjustment.NONE);
        }
        List<CheckResult> checks = new ArrayList<>(stored.checks());
        CheckResult extended = stored.check(ExtendedCheck.ID).orElseGet(() -> notRun(stored));
        checks.remove(extended);
        Adjustment note = Adjustment.NONE;
        if (affectsPoints(rubric)) {
            checks.add(extended);
        } else if (rubric.extended().isPresent() && extended.verdict() != Outcome.SKIPPED) {
            note = note.with(sentence(extended.verdict()));
        }
        return new ExtendedResult(stored.withChecks(checks), note);
    }

    static boolean affectsPoints(ExerciseRubric rubric) {
        return rubric.extended()
                .filter(share -> share.safety() || share.shares().signum() > 0)
                .isPresent();
    }

    private static CheckResult notRun(AttemptResult stored) {
        Optional<String> unmet = stored.checks().stream()
                .filter(check -> check.verdict() == Outcome.FAIL)
                .map(CheckResult::id)
                .findFirst();
        boolean isSolved = stored.verdict() == Outcome.PASS;
        return new CheckResult(
                ExtendedCheck.ID,
                ExtendedCheck.CLAIM,
                isSolved ? Outcome.UNKNOWN : Outcome.SKIPPED,
                isSolved
                        ? "this submission was graded before the rubric asked for the extended check, and must be graded again"
                        : "all other checks must pass first",
                "",
                "",
                "",
                Optional.empty(),
                unmet,
                List.of());
    }

    private static Sentence sentence(Outcome verdict) {
        return switch (verdict) {
            case PASS -> Sentence.of("The extended check has passed too. It gives no points.");
            case FAIL -> Sentence.of("The extended check failed, which costs no points. /check extended shows why.");
            default -> Sentence.of("The extended check has no result, which costs no points.");
        };
    }
}
