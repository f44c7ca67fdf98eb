package quorumbook.repl.grading.run;

import java.util.List;
import quorumbook.labs.ExtendedCheck;
import quorumbook.labs.ScoringRun;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.AttemptResult.Blame;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.store.RunRecord;

/**
 * The run that counts, with what only the process that ran it knows.
 *
 * @param spent includes the time of a discarded run
 */
public record GradedRun(RunRecord record, RunResult ending, Spent spent) {
    public AttemptResult result() {
        return record.result();
    }

    /** What made one check unknown may have made another one fail. */
    boolean needsRetry() {
        return result().verdict() == Outcome.UNKNOWN || result().hasUndecidedCheck();
    }

    /** An unknown retry replaces no verdict, unless the infrastructure failed. Then the next {@code grade} tries again. */
    GradedRun after(GradedRun first) {
        boolean knowsLess = result().verdict() == Outcome.UNKNOWN
                && result().blame() != Blame.INFRASTRUCTURE
                && first.result().verdict() != Outcome.UNKNOWN;
        // A retry for the extended check must not cost the ordinary pass.
        boolean losesPass = first.hasReachedExtended() && !hasReachedExtended();
        // A retry for the scoring run must not change the fail, or cost a check that has passed.
        boolean losesPoints = first.record.history().filter(ScoringRun::isIn).isPresent() && !confirms(first);
        return knowsLess || losesPass || losesPoints ? first.insteadOf(this) : insteadOf(first);
    }

    private boolean confirms(GradedRun first) {
        return result().verdict() == Outcome.FAIL && passedChecks().containsAll(first.passedChecks());
    }

    private List<String> passedChecks() {
        return result().checks().stream()
                .filter(check -> check.verdict() == Outcome.PASS)
                .map(CheckResult::id)
                .toList();
    }

    private boolean hasReachedExtended() {
        return result().trouble().isEmpty()
                && record.history().filter(ExtendedCheck::isIn).isPresent();
    }

    private GradedRun insteadOf(GradedRun other) {
        return new GradedRun(record.insteadOf(other.record), ending, spent.and(other.spent));
    }
}
