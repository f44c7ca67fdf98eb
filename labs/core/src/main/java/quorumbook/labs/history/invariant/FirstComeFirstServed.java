package quorumbook.labs.history.invariant;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Invariant;
import quorumbook.labs.history.Judgement;
import quorumbook.labs.text.Texts;

/**
 * Clients acquire the resource in the order of their places in the queue, except for clients that are {@link Event.Gone}. If a skipped
 * client is reported as gone only later, it may have been gone already, so the result is {@link Judgement.CannotTell}.
 *
 * @param least the minimum number of times that a client must have acquired the resource while another client was waiting
 */
public record FirstComeFirstServed(String resource, int least) implements Invariant {
    public FirstComeFirstServed {
        minimum(least);
    }

    private static MinimumEvidence minimum(int least) {
        return new MinimumEvidence(least, "times that one acquired while another waited");
    }

    /** A waiting client, its place in the queue, and the index of its {@link Event.Queued}. */
    private record QueuedClient(String client, long place, int index) {}

    @Override
    public Judgement look(History history) {
        List<Event> events = history.events();
        Map<String, QueuedClient> queue = new HashMap<>();
        Optional<Judgement> undecided = Optional.empty();
        int contestedAcquisitions = 0;
        for (int index = 0; index < events.size(); index++) {
            Event event = events.get(index);
            if (event instanceof Event.Queued queued && queued.resource().equals(resource)) {
                queue.put(queued.client(), new QueuedClient(queued.client(), queued.place(), index));
            } else if (event instanceof Event.Gone gone) {
                queue.remove(gone.client());
            } else if (event instanceof Event.Acquired acquired
                    && acquired.resource().equals(resource)) {
                Optional<Judgement> orderProblem = checkOrder(acquired.client(), queue, events, index);
                if (orderProblem.isPresent() && orderProblem.get() instanceof Judgement.Broken) {
                    return orderProblem.get();
                }
                undecided = undecided.or(() -> orderProblem);
                queue.remove(acquired.client());
                contestedAcquisitions += queue.isEmpty() ? 0 : 1;
            }
        }
        int contestedTotal = contestedAcquisitions;
        return undecided
                .or(() -> minimum(least).cannotTellIfBelow(contestedTotal))
                .orElseGet(() -> new Judgement.Holds(Texts.of(
                        "{0} times the one with the smallest place acquired while others waited", contestedTotal)));
    }

    private Optional<Judgement> checkOrder(
            String client, Map<String, QueuedClient> queue, List<Event> events, int index) {
        QueuedClient acquirer = queue.get(client);
        if (acquirer == null) {
            return Optional.of(
                    new Judgement.CannotTell(Texts.of("{0} acquired without a known place in the queue", client)));
        }
        List<QueuedClient> passedOver = queue.values().stream()
                .filter(other -> other.place() < acquirer.place())
                .toList();
        Optional<QueuedClient> certainlySkipped = passedOver.stream()
                .filter(other -> !isGoneBeforeAcquiring(other.client(), events, index))
                .findFirst();
        if (certainlySkipped.isPresent()) {
            return Optional.of(new Judgement.Broken(
                    Texts.of(
                            "{0} first, with place {1}",
                            certainlySkipped.get().client(),
                            certainlySkipped.get().place()),
                    Texts.of("{0} acquired with place {1}", client, acquirer.place()),
                    List.of(certainlySkipped.get().index(), index)));
        }
        return passedOver.stream()
                .findFirst()
                .map(other -> new Judgement.CannotTell(
                        Texts.of("{0} was passed over and found to be gone afterwards", other.client())));
    }

    /** Whether the client is reported as gone after this index, before it acquires anything. */
    private boolean isGoneBeforeAcquiring(String client, List<Event> events, int after) {
        for (Event event : events.subList(after + 1, events.size())) {
            if (event instanceof Event.Gone gone && gone.client().equals(client)) {
                return true;
            }
            if (event instanceof Event.Acquired acquired && acquired.client().equals(client)) {
                return false;
            }
        }
        return false;
    }
}
