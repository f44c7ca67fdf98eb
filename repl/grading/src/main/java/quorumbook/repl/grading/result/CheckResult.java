package quorumbook.repl.grading.result;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.PartialShare;

/**
 * What one declared check said. Every text may hold what a learner wrote: each renderer makes it harmless in its own way.
 *
 * @param id kebab-case, unique in its exercise
 * @param claim the sentence that was judged
 * @param why the evidence of a pass, the reason of an unknown or a skip; empty for a fail
 * @param expected what would have been right; empty unless it failed
 * @param actual what was observed instead; empty unless it failed
 * @param see the command that shows it, of a fail, or what to do next, of an unknown; else empty
 * @param hint the first rung of the lesson's ladder of hints, if it has one
 * @param needs the check that must pass before this one says anything
 * @param events indices into the events of the kept history that show where it broke
 * @param shares its weight when it was judged; empty if the exercise declared none then, so that all checks weigh the same
 * @param partial what it earns although it has not passed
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

    /** The checks before this one that have failed with the same words, as each does after one compile error. */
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

    /** Whether trouble has kept the grader from deciding its verdict or its partial share. */
    public boolean needsAnotherRun() {
        return verdict == Outcome.UNKNOWN || partial.filter(PartialShare::open).isPresent();
    }
}
