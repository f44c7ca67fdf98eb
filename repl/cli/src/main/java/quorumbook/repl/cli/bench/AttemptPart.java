package quorumbook.repl.cli.bench;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import quorumbook.labs.history.Event;

/** The categories into which an attempt's time is split. The event that ends an interval of the history decides its category. */
enum AttemptPart {
    START("start"),
    /** Intervals that end with an event of no other category, such as a client's request or its reply. */
    LOAD("load"),
    /** Intervals that end when a fault or an action on a node took effect, was healed, or could not be proved. */
    FAULT("fault"),
    /** Intervals that end when a server voted or became the leader. */
    ELECTION("election"),
    /** Intervals that end with an observation of the cluster. */
    SETTLE("settle"),
    JUDGE("judge");

    private final String label;

    AttemptPart(String label) {
        this.label = label;
    }

    String label() {
        return label;
    }

    /** Splits the time between the two instants. The interval after the last event counts as {@link #JUDGE}. */
    static Map<AttemptPart, Duration> of(List<Event> events, Instant from, Instant to) {
        Map<AttemptPart, Duration> parts = new EnumMap<>(AttemptPart.class);
        Instant before = from;
        List<Event> ordered = events.stream()
                .filter(event -> event.at().isAfter(from) && !event.at().isAfter(to))
                .sorted(Comparator.comparing(Event::at))
                .toList();
        for (Event event : ordered) {
            parts.merge(endingWith(event), Duration.between(before, event.at()), Duration::plus);
            before = event.at();
        }
        parts.merge(JUDGE, Duration.between(before, to), Duration::plus);
        return parts;
    }

    private static AttemptPart endingWith(Event event) {
        if (event instanceof Event.Inflicted
                || event instanceof Event.Healed
                || event instanceof Event.Unproved
                || event instanceof Event.Done) {
            return FAULT;
        }
        if (event instanceof Event.Voted || event instanceof Event.Led) {
            return ELECTION;
        }
        boolean isObservation = event instanceof Event.Observed
                || event instanceof Event.Noted
                || event instanceof Event.TreeSeen
                || event instanceof Event.ZnodeChanged
                || event instanceof Event.SessionsSeen
                || event instanceof Event.TopicSeen
                || event instanceof Event.LogSeen
                || event instanceof Event.OffsetSeen
                || event instanceof Event.PartitionSeen;
        return isObservation ? SETTLE : LOAD;
    }
}
