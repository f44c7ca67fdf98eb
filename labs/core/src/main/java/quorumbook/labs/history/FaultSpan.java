package quorumbook.labs.history;

import java.util.ArrayList;
import java.util.List;

/**
 * The part of a history from a proved fault to its healing.
 *
 * @param from the index of the event that began the fault
 * @param to the index of the event that healed it, or the number of events if it was never healed
 * @deprecated only deprecated invariants use it; the kit's {@code Evidence} has the events of a phase
 */
@Deprecated
public record FaultSpan(String fault, int from, int to) {
    /** Every fault of the history, in the order in which they began. */
    public static List<FaultSpan> of(History history) {
        List<Event> events = history.events();
        List<FaultSpan> spans = new ArrayList<>();
        for (int index = 0; index < events.size(); index++) {
            if (events.get(index) instanceof Event.Inflicted inflicted) {
                spans.add(new FaultSpan(inflicted.fault(), index, healingIndex(events, inflicted.fault(), index)));
            }
        }
        return List.copyOf(spans);
    }

    private static int healingIndex(List<Event> events, String fault, int after) {
        for (int index = after + 1; index < events.size(); index++) {
            if (events.get(index) instanceof Event.Healed healed
                    && healed.fault().equals(fault)) {
                return index;
            }
        }
        return events.size();
    }

    /** Whether the operation began and ended while the fault lasted. */
    public boolean covers(Operation operation) {
        return from < operation.invoked() && operation.ended() < to;
    }
}
