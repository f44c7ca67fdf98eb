package quorumbook.repl.classroom.server;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** A rate limit that allows a burst of {@code capacity}, and then one more for each {@code interval}. */
final class TokenBucket {
    private final int capacity;
    private final Duration interval;
    private final InstantSource clock;
    private double tokens;
    private Instant lastRefill;

    TokenBucket(int capacity, Duration interval, InstantSource clock) {
        this.capacity = capacity;
        this.interval = interval;
        this.clock = clock;
        this.tokens = capacity;
        this.lastRefill = clock.instant();
    }

    synchronized boolean tryTake() {
        if (available() < 1) {
            return false;
        }
        tokens--;
        return true;
    }

    synchronized void giveBack() {
        tokens = Math.min(capacity, tokens + 1);
    }

    synchronized boolean isFull() {
        return available() >= capacity;
    }

    private double available() {
        Instant now = clock.instant();
        double elapsed = Math.max(0, Duration.between(lastRefill, now).toNanos());
        tokens = Math.min(capacity, tokens + elapsed / interval.toNanos());
        lastRefill = now;
        return tokens;
    }
}
