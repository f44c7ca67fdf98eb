package quorumbook.labs.history.invariant;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Invariant;
import quorumbook.labs.history.Judgement;
import quorumbook.labs.text.Texts;

/**
 * Mutual exclusion: no client acquires or uses the resource while another client holds it. It is not a violation if the earlier holder does
 * nothing more and is later reported as {@link Event.Gone}, because it may have been gone already.
 *
 * @param least how many different clients must have held the resource
 */
public record OneHolderAtATime(String resource, int least) implements Invariant {
    public OneHolderAtATime {
        minimum(least);
    }

    private static MinimumEvidence minimum(int least) {
        return new MinimumEvidence(least, "clients that held the resource");
    }

    @Override
    public Judgement look(History history) {
        List<Event> events = history.events();
        HolderTracker tracker = new HolderTracker(resource);
        for (int index = 0; index < events.size(); index++) {
            Optional<Judgement> broken = tracker.next(events.get(index), index);
            if (broken.isPresent()) {
                return broken.get();
            }
        }
        return tracker.findUnexplainedOverlap()
                .or(() -> minimum(least).cannotTellIfBelow(tracker.allHolders.size()))
                .orElseGet(() -> new Judgement.Holds(
                        Texts.of("{0} clients held {1}, one at a time", tracker.allHolders.size(), resource)));
    }

    /** Tracks which clients hold the resource, including clients that may not know yet that they have lost the resource. */
    private static final class HolderTracker {
        private final String resource;
        private final Set<String> allHolders = new HashSet<>();
        /** For each holder, the index of its {@link Event.Acquired}. */
        private final Map<String, Integer> holders = new HashMap<>();
        /** For each holder, the index of the event in which another client acquired too. That is a violation unless the holder was gone. */
        private final Map<String, Integer> overlapIndexByHolder = new HashMap<>();

        HolderTracker(String resource) {
            this.resource = resource;
        }

        Optional<Judgement> next(Event event, int index) {
            if (event instanceof Event.Acquired acquired && acquired.resource().equals(resource)) {
                return acquire(acquired.client(), index);
            }
            if (event instanceof Event.Used used && used.resource().equals(resource)) {
                return checkAction(used.client(), "used", index);
            }
            if (event instanceof Event.Released released && released.resource().equals(resource)) {
                Optional<Judgement> broken = checkAction(released.client(), "released", index);
                holders.remove(released.client());
                return broken;
            }
            if (event instanceof Event.Gone gone) {
                holders.remove(gone.client());
                overlapIndexByHolder.remove(gone.client());
            }
            return Optional.empty();
        }

        private Optional<Judgement> acquire(String client, int index) {
            allHolders.add(client);
            holders.keySet().stream()
                    .filter(holder -> !holder.equals(client))
                    .forEach(holder -> overlapIndexByHolder.putIfAbsent(holder, index));
            holders.putIfAbsent(client, index);
            return overlapIndexByHolder.containsKey(client) ? checkAction(client, "acquired", index) : Optional.empty();
        }

        private Optional<Judgement> checkAction(String client, String action, int index) {
            Optional<String> other = holders.keySet().stream().findFirst();
            if (overlapIndexByHolder.containsKey(client)) {
                return Optional.of(broken(
                        Texts.of("{0} {1} it after another had acquired it", client, Texts.of(action)),
                        List.of(overlapIndexByHolder.get(client), index)));
            }
            boolean usedByNonHolder = action.equals("used") && !holders.containsKey(client) && other.isPresent();
            return usedByNonHolder
                    ? Optional.of(broken(
                            Texts.of("{0} used it while {1} held it", client, other.get()),
                            List.of(holders.get(other.get()), index)))
                    : Optional.empty();
        }

        /** Reports a violation if a client acquired the resource while it had a holder that was never reported as gone. */
        Optional<Judgement> findUnexplainedOverlap() {
            return overlapIndexByHolder.entrySet().stream()
                    .findFirst()
                    .map(each -> broken(
                            Texts.of("{0} had not given it back when another acquired it", each.getKey()),
                            List.of(holders.get(each.getKey()), each.getValue())));
        }

        private Judgement broken(String actual, List<Integer> eventIndices) {
            return new Judgement.Broken(Texts.of("one holder of {0} at a time", resource), actual, eventIndices);
        }
    }
}
