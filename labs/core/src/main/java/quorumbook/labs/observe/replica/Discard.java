package quorumbook.labs.observe.replica;

import java.time.Instant;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.text.Texts;

/**
 * A replica has truncated its log.
 *
 * @param at when that was noticed
 * @param isLost whether all these records are known to have been acknowledged or readable
 */
public record Discard(Instant at, String partition, NodeId broker, long first, long last, boolean isLost) {
    public String sentence() {
        String offsets = first == last ? Texts.of("offset {0}", first) : Texts.of("offsets {0} to {1}", first, last);
        return Texts.of(
                isLost
                        ? "{0}: {1} discarded {2}, which the new leader does not have. This data is lost."
                        : "{0}: {1} discarded {2}, which the new leader does not have.",
                partition,
                broker,
                offsets);
    }
}
