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
record ControllerTerms(History history, List<ControllerTerm> all) {
    private static final Pattern REGISTRATION = Pattern.compile("/brokers/ids/([1-9]\\d?)");

    static ControllerTerms of(History history) {
        return new TermCollector(history).terms();
    }

    /** The position in {@link #all} of the latest term that was observed before the event at this index. */
    OptionalInt at(int index) {
        int found = -1;
        for (int termIndex = 0; termIndex < all.size(); termIndex++) {
            if (all.get(termIndex).firstSeen() < index) {
                found = termIndex;
            }
        }
        return found < 0 ? OptionalInt.empty() : OptionalInt.of(found);
    }

    Optional<ControllerTerm> last() {
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(all.size() - 1));
    }

    /** Whether another client deleted the term's znode while its broker was running, according to the recorded actions. */
    boolean wasDeletedByHand(int termIndex) {
        ControllerTerm term = all.get(termIndex);
        return term.endedBeforeItsSession()
                && term.broker().isPresent()
                && wasRunningAt(term.end().orElseThrow().index(), term.broker().getAsInt());
    }

    private boolean wasRunningAt(int index, int broker) {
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
    Optional<ControllerTerm> endedUnexpectedly() {
        return all.stream()
                .filter(ControllerTerm::endedWithItsSession)
                .filter(term -> !isExplainedByAction(
                        NodeId.kafka(term.broker().orElseThrow()),
                        term.end().orElseThrow().index()))
                .findFirst();
    }

    /** Whether an action explains the session's end. A stop may be recorded later, because a broker closes its session before it exits. */
    private boolean isExplainedByAction(NodeId broker, int index) {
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
    private static final class TermCollector {
        private final History history;
        private final Map<Long, Integer> firstIndexByCreationZxid = new TreeMap<>();
        private final TreeMap<Long, Znode> znodesByCreationZxid = new TreeMap<>();
        private final Map<Long, Integer> brokersBySession = new HashMap<>();
        private final Map<Long, Long> epochsByZxid = new HashMap<>();
        private final TreeMap<Long, Integer> removalIndexByZxid = new TreeMap<>();
        private final Map<Integer, Set<Long>> deregistrations = new HashMap<>();
        private final Map<Long, Integer> lastIndexBySession = new HashMap<>();

        TermCollector(History history) {
            this.history = history;
            for (int index = 0; index < history.events().size(); index++) {
                Event event = history.events().get(index);
                if (event instanceof Event.TreeSeen seen && !seen.znodes().isEmpty()) {
                    addObservation(index, seen.root(), seen.znodes().get(0));
                } else if (event instanceof Event.ZnodeChanged changed && changed.change() == Event.Change.DELETED) {
                    addRemoval(index, changed);
                }
            }
        }

        private void addObservation(int index, String path, Znode znode) {
            Matcher registration = REGISTRATION.matcher(path);
            if (path.equals(ControllerZnodes.CONTROLLER)) {
                firstIndexByCreationZxid.putIfAbsent(znode.czxid(), index);
                znodesByCreationZxid.put(znode.czxid(), znode);
            } else if (path.equals(ControllerZnodes.EPOCH) && znode.data().matches("\\d{1,9}")) {
                epochsByZxid.put(znode.mzxid(), Long.parseLong(znode.data()));
            } else if (registration.matches()) {
                brokersBySession.put(znode.ephemeralOwner(), Integer.parseInt(registration.group(1)));
                lastIndexBySession.put(znode.ephemeralOwner(), index);
            }
        }

        private void addRemoval(int index, Event.ZnodeChanged changed) {
            Matcher registration = REGISTRATION.matcher(changed.path());
            if (changed.path().equals(ControllerZnodes.CONTROLLER)) {
                removalIndexByZxid.put(changed.zxid(), index);
            } else if (registration.matches()) {
                deregistrations
                        .computeIfAbsent(Integer.parseInt(registration.group(1)), each -> new HashSet<>())
                        .add(changed.zxid());
            }
        }

        ControllerTerms terms() {
            List<ControllerTerm> terms = new ArrayList<>();
            znodesByCreationZxid.forEach((creationZxid, znode) -> {
                Long nextCreationZxid = znodesByCreationZxid.higherKey(creationZxid);
                terms.add(term(znode, nextCreationZxid == null ? Long.MAX_VALUE : nextCreationZxid));
            });
            return new ControllerTerms(history, List.copyOf(terms));
        }

        private ControllerTerm term(Znode znode, long nextCreationZxid) {
            int index = firstIndexByCreationZxid.getOrDefault(znode.czxid(), 0);
            OptionalInt broker = brokersBySession.containsKey(znode.ephemeralOwner())
                    ? OptionalInt.of(brokersBySession.get(znode.ephemeralOwner()))
                    : OptionalInt.empty();
            OptionalLong epoch = epochsByZxid.containsKey(znode.czxid())
                    ? OptionalLong.of(epochsByZxid.get(znode.czxid()))
                    : OptionalLong.empty();
            return new ControllerTerm(
                    history.events().get(index).at(),
                    index,
                    broker,
                    epoch,
                    znode,
                    end(znode.czxid(), nextCreationZxid, broker).or(() -> inferredEnd(znode, nextCreationZxid)));
        }

        /** Infers an unobserved deletion: a later {@code /controller} exists, and this znode's session was seen alive after that. */
        private Optional<ControllerTerm.End> inferredEnd(Znode znode, long nextCreationZxid) {
            Integer index = firstIndexByCreationZxid.get(nextCreationZxid);
            return index != null && lastIndexBySession.getOrDefault(znode.ephemeralOwner(), -1) > index
                    ? Optional.of(
                            new ControllerTerm.End(history.events().get(index).at(), index, nextCreationZxid, false))
                    : Optional.empty();
        }

        private Optional<ControllerTerm.End> end(long creationZxid, long nextCreationZxid, OptionalInt broker) {
            Map.Entry<Long, Integer> removal = removalIndexByZxid.higherEntry(creationZxid);
            if (removal == null || removal.getKey() > nextCreationZxid) {
                return Optional.empty();
            }
            long zxid = removal.getKey();
            int index = removal.getValue();
            boolean endedWithSession = broker.isPresent()
                    && deregistrations.getOrDefault(broker.getAsInt(), Set.of()).contains(zxid);
            return Optional.of(
                    new ControllerTerm.End(history.events().get(index).at(), index, zxid, endedWithSession));
        }
    }
}
