package quorumbook.repl.page.timeline;

import java.util.List;
import quorumbook.labs.history.Event;

/** What went wrong in a failed check, and the events that show it. */
public record Break(String claim, List<Event> events) {
    public Break {
        events = List.copyOf(events);
    }
}
