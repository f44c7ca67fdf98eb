package quorumbook.repl.page.timeline;

import java.util.List;
import quorumbook.labs.history.Event;

/** The claim of a failed check, and the events that show the violation. */
public record Break(String claim, List<Event> events) {
    public Break {
        events = List.copyOf(events);
    }
}
