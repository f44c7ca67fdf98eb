package quorumbook.repl.grading.rubric;

import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.grading.result.Outcome;

/** A result and what it is worth: what every format is given. */
public record Scored(AttemptResult result, Points points) {
    /**
     * Whether the points are not the last word: something could not be judged, or all that was judged passed and the learner
     * is to blame for the rest.
     */
    public boolean isForAPerson() {
        return points.areOpen()
                || result.verdict() == Outcome.UNKNOWN
                || result.verdict() == Outcome.SKIPPED && points.earned().signum() > 0;
    }

    /** Why the points are not final, if they are not. */
    public String whyOpen() {
        return result.trouble()
                .or(() -> result.checks().stream()
                        .filter(check -> check.verdict() == Outcome.UNKNOWN)
                        .findFirst()
                        .map(CheckResult::why))
                .orElse(result.checks().size() + " of " + result.declared() + " checks said something");
    }
}
