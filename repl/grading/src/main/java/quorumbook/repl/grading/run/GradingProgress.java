package quorumbook.repl.grading.run;

import java.time.Duration;
import java.util.List;

/**
 * The progress of a grading run.
 *
 * @param all the number of attempts, including those of the earlier runs that this run continues
 * @param earlier the attempts that an earlier run has judged, or that need no run
 * @param done the attempts that this run has judged
 * @param running the attempts that are being judged, each as {@code learner exercise}
 * @param took the time since this run began
 */
public record GradingProgress(int all, int earlier, int done, List<String> running, Duration took) {
    public GradingProgress {
        running = List.copyOf(running);
    }

    /** Attempts per minute; 0 until the first attempt is done. */
    public double rate() {
        return done == 0 || took.isZero() ? 0 : done * 60e9 / took.toNanos();
    }

    /** The estimated remaining time at the current rate; zero until the first attempt is done. */
    public Duration remainingTime() {
        int rest = all - earlier - done;
        return done == 0 ? Duration.ZERO : took.multipliedBy(rest).dividedBy(done);
    }
}
