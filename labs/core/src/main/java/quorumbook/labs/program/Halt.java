package quorumbook.labs.program;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A point at which a trial blocks a worker. The sink of the worker's reports calls {@link #standStill}, so the worker's {@code report} call
 * does not return until the trial calls {@link #goOn}. A halt can be released only once. Thread-safe.
 */
public final class Halt {
    /** Longer than any trial. It prevents a worker from being blocked forever. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(3);

    private final CountDownLatch released = new CountDownLatch(1);

    /**
     * Blocks until {@link #goOn} is called, for at most three minutes.
     *
     * @return false if the wait timed out; true if the halt was released or the thread was interrupted
     */
    public boolean standStill() {
        try {
            return released.await(MAX_WAIT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            // Stopping the worker interrupts this thread, and must also end the wait inside its report.
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Releases the blocked worker. If the worker has not reached {@link #standStill} yet, it will not block there. */
    public void goOn() {
        released.countDown();
    }
}
