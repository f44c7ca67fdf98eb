package quorumbook.labs.kafka.controllerelection;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Verb;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Znode;
import quorumbook.labs.kit.Actions;

/** All controller terms that the exercise's watches have observed, in the order of the transactions that began them. */
record Reigns(History history, List<Reign> all) {
    private static final Pattern REGISTRATION = Pattern.compile("/brokers/ids/([1-9]\\d?)");

    static Reigns of(History history) {
        return new Gathering(history).reigns();
    }

    /** The position in {@link #all} of the latest term that was observed before the event at this index. */
    OptionalInt at(int index) {
        int found = -1;
        for (int place = 0; place < all.size(); place++) {
            if (all.get(place).firstSeen() < index) {
                found = place;
            }
        }
        return found < 0 ? OptionalInt.empty() : OptionalInt.of(found);
    }

    Optional<Reign> last() {
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(all.size() - 1));
    }

    /** Whether another client deleted the term's znode while its broker was running, according to the recorded actions. */
    boolean wasDeletedByHand(int place) {
        Reign reign = all.get(place);
        return reign.wasRemovedEarlier()
                && reign.broker().isPresent()
                && ranAt(reign.end().orElseThrow().index(), reign.broker().getAsInt());
    }

    private boolean ranAt(int index, int broker) {
        boolean runs = true;
        for (int at = 0; at < index; at++) {
            if (history.events().get(at) instanceof Event.Done done
                    && done.proof().node().equals(NodeId.kafka(broker))) {
                runs = Actions.verb(done).bringsUp();
            }
        }
        return runs;
    }

    /** The first term that ended with its broker's session, although no action had been applied to that broker. */
    Optional<Reign> collapsed() {
        return all.stream()
                .filter(Reign::endedWithItsSession)
                .filter(reign -> !wasToEnd(
                        NodeId.kafka(reign.broker().orElseThrow()),
                        reign.end().orElseThrow().index()))
                .findFirst();
    }

    /** Whether an action explains the session's end. A stop may be recorded later, because a broker closes its session before it exits. */
    private boolean wasToEnd(NodeId broker, int index) {
        List<Event> events = history.events();
        boolean before = events.subList(0, index).stream()
                .anyMatch(event ->
                        event instanceof Event.Done done && done.proof().node().equals(broker));
        return before
                || events.subList(index, events.size()).stream()
                        .filter(Event.Done.class::isInstance)
                        .map(event -> ((Event.Done) event).proof())
                        .findFirst()
                        .filter(proof -> proof.node().equals(broker)
                                && Set.of(Verb.STOPPED, Verb.RESTARTED).contains(Verb.of(proof)))
                        .isPresent();
    }

    /** Reconstructs the terms from the observations of single znodes. */
    private static final class Gathering {
        private final History history;
        private final Map<Long, Integer> firstSeen = new TreeMap<>();
        private final TreeMap<Long, Znode> controllers = new TreeMap<>();
        private final Map<Long, Integer> brokers = new HashMap<>();
        private final Map<Long, Long> epochs = new HashMap<>();
        private final TreeMap<Long, Integer> removals = new TreeMap<>();
        private final Map<Integer, Set<Long>> leavings = new HashMap<>();
        private final Map<Long, Integer> lastAlive = new HashMap<>();

        Gathering(History history) {
            this.history = history;
            for (int index = 0; index < history.events().size(); index++) {
                Event event = history.events().get(index);
                if (event instanceof Event.TreeSeen seen && !seen.znodes().isEmpty()) {
                    take(index, seen.root(), seen.znodes().get(0));
                } else if (event instanceof Event.ZnodeChanged changed && changed.change() == Event.Change.DELETED) {
                    takeRemoval(index, changed);
                }
            }
        }

        private void take(int index, String path, Znode znode) {
            Matcher registration = REGISTRATION.matcher(path);
            if (path.equals(ControllerZnodes.CONTROLLER)) {
                firstSeen.putIfAbsent(znode.czxid(), index);
                controllers.put(znode.czxid(), znode);
            } else if (path.equals(ControllerZnodes.EPOCH) && znode.data().matches("\\d{1,9}")) {
                epochs.put(znode.mzxid(), Long.parseLong(znode.data()));
            } else if (registration.matches()) {
                brokers.put(znode.ephemeralOwner(), Integer.parseInt(registration.group(1)));
                lastAlive.put(znode.ephemeralOwner(), index);
            }
        }

        private void takeRemoval(int index, Event.ZnodeChanged changed) {
            Matcher registration = REGISTRATION.matcher(changed.path());
            if (changed.path().equals(ControllerZnodes.CONTROLLER)) {
                removals.put(changed.zxid(), index);
            } else if (registration.matches()) {
                leavings.computeIfAbsent(Integer.parseInt(registration.group(1)), each -> new HashSet<>())
                        .add(changed.zxid());
            }
        }

        Reigns reigns() {
            List<Reign> reigns = new ArrayList<>();
            controllers.forEach((begun, znode) -> {
                Long next = controllers.higherKey(begun);
                reigns.add(reign(znode, next == null ? Long.MAX_VALUE : next));
            });
            return new Reigns(history, List.copyOf(reigns));
        }

        private Reign reign(Znode znode, long next) {
            int index = firstSeen.getOrDefault(znode.czxid(), 0);
            OptionalInt broker = brokers.containsKey(znode.ephemeralOwner())
                    ? OptionalInt.of(brokers.get(znode.ephemeralOwner()))
                    : OptionalInt.empty();
            OptionalLong epoch = epochs.containsKey(znode.czxid())
                    ? OptionalLong.of(epochs.get(znode.czxid()))
                    : OptionalLong.empty();
            return new Reign(
                    history.events().get(index).at(),
                    index,
                    broker,
                    epoch,
                    znode,
                    end(znode.czxid(), next, broker).or(() -> outlived(znode, next)));
        }

        /** Infers an unobserved deletion: a later {@code /controller} exists, and this znode's session was seen alive after that. */
        private Optional<Reign.End> outlived(Znode znode, long next) {
            Integer index = firstSeen.get(next);
            return index != null && lastAlive.getOrDefault(znode.ephemeralOwner(), -1) > index
                    ? Optional.of(new Reign.End(history.events().get(index).at(), index, next, false))
                    : Optional.empty();
        }

        private Optional<Reign.End> end(long begun, long next, OptionalInt broker) {
            Map.Entry<Long, Integer> removal = removals.higherEntry(begun);
            if (removal == null || removal.getKey() > next) {
                return Optional.empty();
            }
            long zxid = removal.getKey();
            int index = removal.getValue();
            boolean session = broker.isPresent()
                    && leavings.getOrDefault(broker.getAsInt(), Set.of()).contains(zxid);
            return Optional.of(new Reign.End(history.events().get(index).at(), index, zxid, session));
        }
    }
}
