package quorumbook.labs.kafka.controllerelection;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Znode;

/** The observations of single znodes, in the order in which they were made. */
record ZnodeObservations(List<Event.TreeSeen> all) {
    static ZnodeObservations of(List<? extends Event> events) {
        return new ZnodeObservations(events.stream()
                .filter(Event.TreeSeen.class::isInstance)
                .map(Event.TreeSeen.class::cast)
                .toList());
    }

    /** The last observed state of the znode; empty if it did not exist then, or was never observed. */
    Optional<Znode> last(String path) {
        return all.stream()
                .filter(seen -> seen.root().equals(path))
                .reduce((earlier, later) -> later)
                .flatMap(seen -> seen.znodes().stream().findFirst());
    }
}
