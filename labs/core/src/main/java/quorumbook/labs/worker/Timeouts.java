package quorumbook.labs.worker;

import java.time.Duration;

/** How long a trial waits for a program. The kit publishes and explains these in {@code Worker}, {@code Idle} and {@code Polling}. */
public final class Timeouts {
    public static final Duration CALL = Duration.ofSeconds(20);
    public static final Duration REACTION = Duration.ofSeconds(6);
    public static final Duration MOMENT = Duration.ofMillis(300);
    public static final Duration SILENCE = Duration.ofMillis(1500);

    private Timeouts() {}
}
