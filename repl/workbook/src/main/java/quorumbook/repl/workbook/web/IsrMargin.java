package quorumbook.repl.workbook.web;

import java.util.Map;
import java.util.Optional;
import quorumbook.labs.text.Texts;

/**
 * How a partition's ISR compares with its {@code min.insync.replicas}.
 *
 * @param minimum empty until a broker has described the topic, and in a recorded run
 */
public record IsrMargin(Level level, int inSync, Optional<Integer> minimum, String words) {
    /** The levels of risk, from the worst to the best. */
    public enum Level {
        NO_LEADER,
        BELOW,
        AT_MINIMUM,
        /** The partition has one replica. That is not shown as a risk, because it is normal in lessons with one broker. */
        UNREPLICATED,
        UNKNOWN,
        ABOVE
    }

    static IsrMargin of(Partitions.Partition partition, Map<String, Integer> minInSync) {
        int inSync = partition.isr().size();
        int replicas = partition.replicas().size();
        Optional<Integer> minimum = Optional.ofNullable(minInSync.get(partition.topic()));
        if (partition.leader().isEmpty()) {
            return new IsrMargin(Level.NO_LEADER, inSync, minimum, Texts.of("no leader"));
        }
        if (minimum.isEmpty()) {
            return new IsrMargin(Level.UNKNOWN, inSync, minimum, "");
        }
        if (replicas == 1) {
            return new IsrMargin(Level.UNREPLICATED, inSync, minimum, Texts.of("one replica"));
        }
        // A leader never requires more replicas than the partition has.
        int spare = inSync - Math.min(minimum.get(), replicas);
        if (spare < 0) {
            return new IsrMargin(Level.BELOW, inSync, minimum, Texts.of("✕ {0} too few", -spare));
        }
        return spare == 0
                ? new IsrMargin(Level.AT_MINIMUM, inSync, minimum, Texts.of("▲ no spare"))
                : new IsrMargin(Level.ABOVE, inSync, minimum, Texts.of("{0} spare", spare));
    }

    /** A CSS class. */
    public String style() {
        return switch (level) {
            case NO_LEADER, BELOW -> "lagging";
            case AT_MINIMUM -> "waiting";
            case UNREPLICATED, UNKNOWN, ABOVE -> "";
        };
    }
}
