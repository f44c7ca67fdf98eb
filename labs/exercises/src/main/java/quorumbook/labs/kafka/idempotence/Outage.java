package quorumbook.labs.kafka.idempotence;

import java.time.Duration;

/** Decides how long a producer's requests are dropped. This detects short timeouts in the learner's code, which no setting reveals. */
final class Outage {
    static final Duration LENGTH = Duration.ofSeconds(11);

    /** The outage also lasts for this many attempts, so that a low retry limit is detected on a slow machine too. */
    private static final int MIN_ATTEMPTS = 12;

    /** Ends the outage even after few attempts, because a producer with a long back-off may be correct. */
    private static final Duration MAX_LENGTH = Duration.ofSeconds(20);

    private int attempts;
    private long startNanos;

    synchronized boolean losesNextRequest() {
        if (attempts++ == 0) {
            startNanos = System.nanoTime();
        }
        return System.nanoTime() - startNanos < (attempts <= MIN_ATTEMPTS ? MAX_LENGTH : LENGTH).toNanos();
    }
}
