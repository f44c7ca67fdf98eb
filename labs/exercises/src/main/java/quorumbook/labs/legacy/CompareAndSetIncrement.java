package quorumbook.labs.legacy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Note;
import quorumbook.labs.history.Operation;
import quorumbook.labs.history.Operations;
import quorumbook.labs.history.Outcome;
import quorumbook.labs.history.Znode;

/**
 * One call of the learner's {@code increment} under faults, while a competing client of the trial may also update the counter. Each call is
 * judged alone, because a duplicate and a lost update cancel out in the sum.
 *
 * @param added how much the call added to the counter, without the competing client's updates
 * @param writes how often the program set the counter
 * @param after the counter's znode as it was read after the call
 */
record CompareAndSetIncrement(
        int number, Outcome outcome, long added, int competingUpdates, int writes, Event.TreeSeen after) {
    /** The counter's value after each of the competing client's updates. */
    private static final Note<Long> UPDATED = Note.number("somebody else has counted");

    /** The amount that the competing client adds in each update after this note. */
    private static final Note<Long> STEP = Note.number("somebody else adds each time");

    /** The calls in order, up to the first call after which the counter could not be read as a number. */
    static List<CompareAndSetIncrement> all(History trial, String path) {
        List<CompareAndSetIncrement> increments = new ArrayList<>();
        long value = trial.given().number("start");
        int version = 0;
        for (Operation call :
                Operations.of(trial).where(each -> each.request().target().equals(path))) {
            Optional<Event.TreeSeen> seen = trial.events().stream()
                    .skip(call.ended() + 1L)
                    .takeWhile(event -> !(event instanceof Event.Invoked))
                    .filter(event ->
                            event instanceof Event.TreeSeen tree && tree.root().equals(path))
                    .findFirst()
                    .map(Event.TreeSeen.class::cast);
            Optional<Znode> counter =
                    seen.flatMap(tree -> tree.znodes().stream().findFirst());
            Optional<Long> valueAfterCall = counter.map(Znode::data).flatMap(CompareAndSetCounter::parseValue);
            if (valueAfterCall.isEmpty()) {
                break;
            }
            int competingUpdates = trial.part(call.invoked(), call.ended()).timesNoted(UPDATED.name());
            long addedByOthers =
                    competingUpdates * STEP.in(trial.part(0, call.ended())).orElse(1L);
            int writes = counter.orElseThrow().dataVersion() - version - competingUpdates;
            increments.add(new CompareAndSetIncrement(
                    increments.size() + 1,
                    call.outcome(),
                    valueAfterCall.get() - value - addedByOthers,
                    competingUpdates,
                    writes,
                    seen.orElseThrow()));
            value = valueAfterCall.get();
            version += writes + competingUpdates;
        }
        return increments;
    }
}
