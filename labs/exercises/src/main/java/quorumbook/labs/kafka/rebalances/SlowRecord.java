package quorumbook.labs.kafka.rebalances;

import java.time.Duration;
import java.util.Optional;
import quorumbook.labs.output.ClientSettings;

/**
 * Chooses how long the processing of a slow record takes: {@link #LONGEST}, or half of it if a full poll of such records would stay only
 * slightly below max.poll.interval.ms. With so small a margin, the load on the machine would decide the verdict.
 */
final class SlowRecord {
    /** The longest processing time that the lesson announces. */
    static final Duration LONGEST = Duration.ofSeconds(2);

    private static final long SAFE_MARGIN_MILLIS = 3_000;

    private SlowRecord() {}

    /** Empty for a client that is not a consumer. */
    static Optional<Duration> durationFor(ClientSettings client) {
        return client.number("max.poll.records")
                .flatMap(records -> client.number("max.poll.interval.ms").map(limit -> durationFor(records, limit)));
    }

    static Duration durationFor(long maxPollRecords, long maxPollIntervalMillis) {
        long margin = maxPollIntervalMillis - maxPollRecords * LONGEST.toMillis();
        return margin > 0 && margin < SAFE_MARGIN_MILLIS ? LONGEST.dividedBy(2) : LONGEST;
    }
}
