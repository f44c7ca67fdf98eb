package quorumbook.repl.cli.terminal;

import java.util.ArrayList;
import java.util.List;
import quorumbook.labs.text.Texts;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Status;
import quorumbook.repl.page.look.DisplayMode;
import quorumbook.repl.page.look.Row;

/** Formats the status as one row: the lesson, the current activity, and the state of each server. */
final class StatusFormat {
    private StatusFormat() {}

    /** The text of the status line, truncated to {@code columns}. */
    static String line(Status status, String phase, DisplayMode displayMode, int columns) {
        List<Span> spans = new ArrayList<>();
        spans.add(Span.title(status.lesson()));
        if (!phase.isEmpty()) {
            spans.add(Span.warning(Texts.of("  {0}", phase)));
        }
        servers(status).forEach(server -> spans.add(new Span(server.tone(), Texts.of("  {0}", server.text()))));
        if (Row.of(spans, displayMode).columns() > columns && phase.isEmpty()) {
            // Drop the lesson's name, which the prompt shows too.
            spans.remove(0);
        }
        return Row.of(spans, displayMode)
                .cut(columns, displayMode.displayText("…"))
                .styled(displayMode.colours());
    }

    /** The status without the current activity, for a terminal that has no status line. */
    static String sentence(Status status, DisplayMode displayMode) {
        List<Span> spans = new ArrayList<>();
        spans.add(Span.faint(status.lesson()));
        for (Span server : servers(status)) {
            spans.add(Span.faint(spans.size() == 1 ? ": " : ", "));
            spans.add(server);
        }
        return Row.of(spans, displayMode).styled(displayMode.colours());
    }

    private static List<Span> servers(Status status) {
        return status.servers().stream()
                .filter(server -> !server.text().isEmpty())
                .toList();
    }
}
