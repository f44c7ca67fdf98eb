package quorumbook.repl.grading.result;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.PartialShare;

/**
 * The result of one check. Any text may contain what a learner wrote, so each renderer must sanitise it for its own format.
 *
 * @param id kebab-case, unique in its exercise
 * @param claim the sentence that was judged
 * @param why the evidence for a pass, or the reason for an unknown or skipped check; empty for a fail
 * @param expected what would have been right; empty unless the check failed
 * @param actual what was observed instead; empty unless the check failed
 * @param see for a fail, a command that shows the problem; for an unknown verdict, what to do next; otherwise empty
 * @param hint the first of the lesson's hints, if the lesson has any
 * @param needs the id of the check that must pass before this check is judged
 * @param events the indices of the stored history's events at which the check failed
 * @param shares the check's weight at the time of judging; empty if the exercise declared no weights, so that all checks weigh the same
 * @param partial the partial credit that the check earns although it has not passed
 */
public record CheckResult(
        String id,
        String claim,
        Outcome verdict,
        String why,
        String expected,
        String actual,
        String see,
        Optional<String> hint,
        Optional<String> needs,
        List<Integer> events,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Integer> shares,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<PartialShare> partial) {
    public CheckResult {
        events = List.copyOf(events);
    }

    public CheckResult(
            String id,
            String claim,
            Outcome verdict,
            String why,
            String expected,
            String actual,
            String see,
            Optional<String> hint,
            Optional<String> needs,
            List<Integer> events) {
        this(id, claim, verdict, why, expected, actual, see, hint, needs, events, Optional.empty(), Optional.empty());
    }

    public CheckResult withShares(Optional<Integer> count) {
        return new CheckResult(id, claim, verdict, why, expected, actual, see, hint, needs, events, count, partial);
    }

    public CheckResult withPartial(Optional<PartialShare> share) {
        return new CheckResult(id, claim, verdict, why, expected, actual, see, hint, needs, events, shares, share);
    }

    /** The earlier checks that have failed with the same texts, as all checks do after a compile error. */
    public List<CheckResult> sameFailuresBefore(List<CheckResult> checks) {
        return checks.stream()
                .takeWhile(earlier -> !earlier.id.equals(id))
                .filter(this::failsLike)
                .toList();
    }

    private boolean failsLike(CheckResult other) {
        boolean bothFailed = verdict == Outcome.FAIL && other.verdict == Outcome.FAIL;
        return bothFailed && expected.equals(other.expected) && actual.equals(other.actual);
    }

    /** Whether the grader could not decide this check's verdict or partial credit. */
    public boolean needsAnotherRun() {
        return verdict == Outcome.UNKNOWN || partial.filter(PartialShare::open).isPresent();
    }
}
