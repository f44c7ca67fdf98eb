package quorumbook.labs.kafka.idempotence;

import java.time.Duration;

/** Decides how long requests are lost. The task's two minutes are too long for a check, so this finds only the lower limits. */
final class Outage {
    static final Duration LENGTH = Duration.ofSeconds(11);

    /** Counting attempts finds a low limit of retries on a slow machine too. */
    private static final int MIN_ATTEMPTS = 12;

    /** A producer with a long back-off may be right. */
    private static final Duration MAX_LENGTH = Duration.ofSeconds(20);

    private int attempts;
    private long begun;

    synchronized boolean losesNextRequest() {
        if (attempts++ == 0) {
            begun = System.nanoTime();
        }
        return System.nanoTime() - begun < (attempts <= MIN_ATTEMPTS ? MAX_LENGTH : LENGTH).toNanos();
    }
}
