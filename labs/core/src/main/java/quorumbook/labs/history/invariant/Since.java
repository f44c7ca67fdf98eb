package quorumbook.labs.history.invariant;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Invariant;
import quorumbook.labs.history.Judgement;
import quorumbook.labs.text.Texts;

/**
 * Applies another invariant only to the events and operations that began after the last {@link Event.Noted} with a given name. A repeated
 * trial is then not judged by the failures of an earlier trial.
 *
 * @param noted the name of that event
 * @deprecated no exercise uses it; write the check as a {@code Judge} of the kit
 */
@Deprecated
public record Since(String noted, Invariant invariant) implements Invariant {
    @Override
    public Judgement look(History history) {
        return judge(history);
    }

    @Override
    public Judgement judge(History history) {
        OptionalInt from = history.lastNoted(noted);
        if (from.isEmpty()) {
            return new Judgement.CannotTell(Texts.of("'{0}' was never noted", noted));
        }
        List<Integer> laterIndices = laterEventIndices(history.events(), from.getAsInt());
        History since = new History(
                history.given(),
                laterIndices.stream().map(history.events()::get).toList());
        Judgement judgement = invariant.judge(since);
        return judgement instanceof Judgement.Broken broken
                ? new Judgement.Broken(
                        broken.expected(),
                        broken.actual(),
                        broken.events().stream().map(laterIndices::get).toList())
                : judgement;
    }

    /** The indices of the events after {@code from}, except for the ends of operations that began earlier. */
    private static List<Integer> laterEventIndices(List<Event> events, int from) {
        Set<Long> earlierOperations = new HashSet<>();
        List<Integer> laterIndices = new ArrayList<>();
        for (int index = 0; index < events.size(); index++) {
            Event event = events.get(index);
            if (index <= from) {
                if (event instanceof Event.Invoked invoked) {
                    earlierOperations.add(invoked.operation());
                }
            } else if (!(event instanceof Event.Ended ended && earlierOperations.contains(ended.operation()))) {
                laterIndices.add(index);
            }
        }
        return laterIndices;
    }
}
