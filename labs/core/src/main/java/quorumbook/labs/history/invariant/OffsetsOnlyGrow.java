package quorumbook.labs.history.invariant;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Invariant;
import quorumbook.labs.history.Judgement;
import quorumbook.labs.text.Texts;

/**
 * No offset of the topic decreases: neither a high watermark, nor a committed offset, nor the offsets that a consumer receives.
 *
 * @param least how many offsets must have been compared with an earlier one
 * @deprecated no exercise uses it; write the check as a {@code Judge} of the kit
 */
@Deprecated
public record OffsetsOnlyGrow(String topic, int least) implements Invariant {
    public OffsetsOnlyGrow {
        minimum(least);
    }

    private static MinimumEvidence minimum(int least) {
        return new MinimumEvidence(least, "offsets with an earlier one to compare with");
    }

    private record OffsetKey(String owner, String partition) {}

    @Override
    public Judgement look(History history) {
        List<Event> events = history.events();
        Map<OffsetKey, Integer> lastIndexByKey = new HashMap<>();
        int compared = 0;
        for (int index = 0; index < events.size(); index++) {
            if (!(events.get(index) instanceof Event.OffsetSeen current) || !isOfTopic(current.partition())) {
                continue;
            }
            Integer earlier = lastIndexByKey.put(new OffsetKey(current.whose(), current.partition()), index);
            if (earlier == null) {
                continue;
            }
            compared++;
            long before = ((Event.OffsetSeen) events.get(earlier)).offset();
            if (current.offset() < before) {
                return new Judgement.Broken(
                        Texts.of("no offset below {0} after that", before),
                        Texts.of("{0} in {1} went back to {2}", current.whose(), current.partition(), current.offset()),
                        List.of(earlier, index));
            }
        }
        int comparedTotal = compared;
        return minimum(least)
                .cannotTellIfBelow(comparedTotal)
                .orElseGet(() -> new Judgement.Holds(Texts.of("{0} offsets, none went back", comparedTotal)));
    }

    private boolean isOfTopic(String partition) {
        int dash = partition.lastIndexOf('-');
        return dash > 0 && partition.substring(0, dash).equals(topic);
    }
}
