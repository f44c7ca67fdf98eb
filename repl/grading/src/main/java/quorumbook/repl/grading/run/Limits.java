package quorumbook.repl.grading.run;

import java.time.Duration;
import quorumbook.repl.grading.store.Receipt;

/**
 * The limits at which a submission is stopped. The state of its cluster at that point is still judged.
 *
 * @param totalTime the time for all inputs together; {@link TimeLimit} has the limit for one input
 * @param output how many characters the submission may print
 * @param retainedOutput how many characters are retained from the beginning of the output, and also from its end
 */
public record Limits(Duration totalTime, long output, int retainedOutput) {
    public static Limits defaults() {
        return new Limits(Duration.ofMinutes(5), 8_000_000, 32_000);
    }

    /** The limits under which the receipt's submission was judged. */
    public static Limits of(Receipt receipt) {
        return receipt.timeLimit().map(defaults()::withTotalTime).orElse(defaults());
    }

    public Limits withTotalTime(Duration limit) {
        return new Limits(limit, output, retainedOutput);
    }
}
