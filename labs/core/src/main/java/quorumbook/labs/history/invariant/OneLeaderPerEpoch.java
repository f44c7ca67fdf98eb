package quorumbook.labs.history.invariant;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Invariant;
import quorumbook.labs.history.Judgement;
import quorumbook.labs.text.Texts;

/**
 * In each epoch, at most one server reports that it is the leader.
 *
 * @param office what the server leads, as in {@link Event.Led}
 * @param least how many different epochs must have had a leader
 * @deprecated no exercise uses it; write the check as a {@code Judge} of the kit
 */
@Deprecated
public record OneLeaderPerEpoch(String office, int least) implements Invariant {
    public OneLeaderPerEpoch {
        minimum(least);
    }

    private static MinimumEvidence minimum(int least) {
        return new MinimumEvidence(least, "epochs with a leader");
    }

    @Override
    public Judgement look(History history) {
        List<Event> events = history.events();
        Map<Long, Integer> firstIndexByEpoch = new TreeMap<>();
        int[] leaderEventIndices = IntStream.range(0, events.size())
                .filter(index -> events.get(index) instanceof Event.Led led
                        && led.office().equals(office))
                .toArray();
        for (int index : leaderEventIndices) {
            Event.Led led = (Event.Led) events.get(index);
            int earlier = firstIndexByEpoch.computeIfAbsent(led.epoch(), epoch -> index);
            Event.Led first = (Event.Led) events.get(earlier);
            if (!first.server().equals(led.server())) {
                return new Judgement.Broken(
                        Texts.of("one leader in epoch {0}", led.epoch()),
                        Texts.of("{0} and {1} both led in it", first.server(), led.server()),
                        List.of(earlier, index));
            }
        }
        return minimum(least)
                .cannotTellIfBelow(firstIndexByEpoch.size())
                .orElseGet(() -> new Judgement.Holds(
                        Texts.of("one leader in each of the epochs {0}", String.valueOf(firstIndexByEpoch.keySet()))));
    }
}
