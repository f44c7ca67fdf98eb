package quorumbook.repl.grading.store;

import java.time.Duration;
import java.util.Optional;
import quorumbook.repl.grading.result.AttemptResult;

/**
 * Identifies what an attempt has graded, and under which conditions. A stored attempt with an equal key can be reused.
 *
 * @param submitted SHA-256 of the text to run; empty if there is no text
 * @param sandbox the kind of sandbox in which the learner's code runs
 * @param timeLimit how long the text may run; empty if there is no limit, or the receipt does not record it
 */
public record AttemptKey(
        String learner, String exercise, String submitted, long seed, String sandbox, Optional<Duration> timeLimit) {
    public static AttemptKey of(AttemptResult result, Optional<Duration> timeLimit) {
        return new AttemptKey(
                result.learner(),
                result.exercise(),
                result.submitted(),
                result.seed(),
                result.engine().sandbox(),
                timeLimit);
    }
}
