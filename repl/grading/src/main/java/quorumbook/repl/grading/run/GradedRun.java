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
 * The run that counts for a submission: its stored record, and the details that are known only to the process that ran it.
 *
 * @param stageTimes the time of each stage, including the time of a discarded run
 */
public record GradedRun(RunRecord record, RunResult outcome, StageTimes stageTimes) {
    public AttemptResult result() {
        return record.result();
    }

    /** Whether anything is undecided. Even a failed run is then retried, because one cause may explain the unknown and the failed check. */
    boolean needsRetry() {
        return result().verdict() == Outcome.UNKNOWN || result().hasUndecidedCheck();
    }

    /**
     * Chooses between this retry and the first run. A retry with an unknown verdict does not replace a known verdict, unless the
     * infrastructure failed during the retry. In that case the next {@code grade} command tries again.
     */
    GradedRun chooseResult(GradedRun first) {
        boolean knowsLess = result().verdict() == Outcome.UNKNOWN
                && result().blame() != Blame.INFRASTRUCTURE
                && first.result().verdict() != Outcome.UNKNOWN;
        // If only the optional extended check needed the retry, the learner must not lose the pass of the ordinary
        // checks.
        boolean losesPass = first.hasReachedExtended() && !hasReachedExtended();
        // If the first run had failed and went on to find partial credit, the retry must also fail and pass at least
        // the same checks.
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
        return new GradedRun(record.withDiscarded(other.record), outcome, stageTimes.plus(other.stageTimes));
    }
}
