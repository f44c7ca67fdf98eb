package quorumbook.labs.kit;

import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.skipped;
import static quorumbook.labs.kit.Verdicts.stopWith;
import static quorumbook.labs.kit.Verdicts.unknown;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;

/** Finds a phase in a trial, and judges what can go wrong in any phase. */
final class Phases {
    private Phases() {}

    static Evidence completed(Evidence trial, String name) {
        List<Event> events = trial.history().events();
        int begin = 0;
        while (begin < events.size()
                && !(events.get(begin) instanceof Event.Phase phase
                        && phase.name().equals(name))) {
            begin++;
        }
        if (begin == events.size()) {
            throw stopWith(notReached(trial, name));
        }
        int end = begin + 1;
        while (end < events.size() && !(events.get(end) instanceof Event.Phase)) {
            end++;
        }
        Evidence phase = trial.part(begin, end);
        if (phase.find(Trial.END).equals(Optional.of(Trial.End.EARLY))) {
            throw stopWith(whyItEnded(phase, name));
        }
        require(end < events.size() || phase.has(Trial.END), "the phase \"{0}\" did not finish", name);
        require(
                phase.all(Event.Unproved.class).isEmpty(),
                "the fault in the phase \"{0}\" had no effect on your program",
                name);
        return phase;
    }

    private static Verdict notReached(Evidence trial, String name) {
        return trial.find(Trial.END).equals(Optional.of(Trial.End.EARLY))
                ? skipped("the trial ended before the phase \"{0}\"", name)
                : unknown(
                        "the phase \"{0}\" was not run; these were: {1}",
                        name,
                        trial.all(Event.Phase.class).stream()
                                .map(Event.Phase::name)
                                .toList());
    }

    /** A trial ends early directly after the call or the wait that failed. */
    private static Verdict whyItEnded(Evidence phase, String name) {
        if (Checks.whyNotCallable(phase).isPresent()) {
            return skipped("your program cannot be called");
        }
        Event last = require(
                phase.history().events().stream()
                        .filter(event -> event instanceof Event.Called || event instanceof Event.Awaited)
                        .reduce((earlier, later) -> later),
                "the phase \"{0}\" did not finish",
                name);
        if (last instanceof Event.Awaited wait) {
            return phase.expected("when {0}, {1} in {2} is {3}", name, wait.subject(), wait.worker(), wait.expected())
                    .at(wait)
                    .actual("{0}", wait.actual());
        }
        Event.Called call = (Event.Called) last;
        Failure failure =
                phase.expected("when {0}, {1}(…) works", name, call.method()).at(call);
        return switch (call.end()) {
            case TIMED_OUT -> failure.actual("it had not returned after {0} s", Worker.CALL_TIMEOUT.toSeconds());
            case EXITED -> failure.actual("its JVM {0}", call.value());
            case THREW ->
                ConnectionErrors.isNamedIn(call.value())
                                && phase.all(Event.Inflicted.class).isEmpty()
                        ? unknown("{0} lost its connection, and the lab did not cause that", call.worker())
                        : failure.actual("it threw {0}", call.value());
            case RETURNED -> skipped("the trial ended in the phase \"{0}\"", name);
        };
    }
}
