package quorumbook.repl.classroom.learner;

import java.util.concurrent.ThreadLocalRandom;

/** The delays between attempts to connect. They are random, so that the learners do not all reconnect at once after a server restart. */
final class Backoff {
    private static final long FIRST_MILLIS = 500;
    private static final long NORMAL_MAX_MILLIS = 5_000;

    /** This many attempts take about ten minutes. After that the class is probably over, so longer delays are used. */
    private static final int NORMAL_ATTEMPTS = 160;

    private static final long LONGEST_MILLIS = 30_000;

    private int attempts;

    long nextMillis() {
        long limit = attempts >= NORMAL_ATTEMPTS
                ? LONGEST_MILLIS
                : Math.min(NORMAL_MAX_MILLIS, FIRST_MILLIS << Math.min(attempts, 4));
        attempts++;
        return ThreadLocalRandom.current().nextLong(limit / 2, limit);
    }

    void reset() {
        attempts = 0;
    }
}
