package quorumbook.repl.page.failure;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.history.Event;
import quorumbook.labs.output.SourceLine;

/**
 * One step of a sequence diagram.
 *
 * @param at the state beside it has the writes up to this time
 * @param event what it shows; empty for a write that only a server's log has
 * @param number of a request, as the terminal counts them; 0 for other steps
 * @param isCause whether the check names it as the step that made the state wrong
 */
public record Row(
        Instant at, Optional<Event> event, int number, List<Mark> marks, List<SourceLine> source, boolean isCause) {
    static Row of(Event event, Mark... marks) {
        return new Row(event.at(), Optional.of(event), 0, List.of(marks), List.of(), false);
    }

    Row until(Instant later) {
        return new Row(later, event, number, marks, source, isCause);
    }

    Row with(Mark mark) {
        return new Row(
                at,
                event,
                number,
                Stream.concat(marks.stream(), Stream.of(mark)).toList(),
                source,
                isCause);
    }

    Row asCause() {
        return new Row(at, event, number, marks, source, true);
    }

    boolean has(Mark.Shape shape) {
        return marks.stream().anyMatch(mark -> mark.shape() == shape);
    }
}
