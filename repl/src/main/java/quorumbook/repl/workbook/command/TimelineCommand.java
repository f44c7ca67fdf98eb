package quorumbook.repl.workbook.command;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.timeline.HtmlPage;
import quorumbook.repl.page.timeline.LanePage;
import quorumbook.repl.page.timeline.SummaryPage;
import quorumbook.repl.page.timeline.Timeline;
import quorumbook.repl.workbook.Desk;

/** Draws the attempt as lanes, or writes it as a page for a browser. */
final class TimelineCommand implements Command {
    private static final String ALL = "--all";
    private static final String HTML = "--html";

    @Override
    public String name() {
        return "timeline";
    }

    @Override
    public String usage() {
        return "/timeline [MOMENT | --all | --html FILE]";
    }

    @Override
    public String about() {
        return "show what happened in this attempt";
    }

    @Override
    public String more() {
        return "`/timeline` shows the key moments on one screen: where a check broke, which servers were killed, stopped "
                + "and started, who became the leader, and what you did. Each server has a column, and time runs "
                + "downwards. Election votes come from the server logs. A failed check names a moment, and "
                + "`/timeline 12` shows everything around moment 12. `/timeline --all` shows the whole attempt, and "
                + "`/timeline --html FILE` writes it as a web page.";
    }

    @Override
    public List<String> choices(Desk desk, Words before) {
        return before.isEmpty() ? List.of(ALL, HTML) : List.of();
    }

    @Override
    public Reply run(Desk desk, Words words) throws Exception {
        boolean toFile = words.first().equals(HTML);
        if (toFile && words.rest().isEmpty()) {
            return Reply.refused("Name a file, as in /timeline --html attempt.html");
        }
        Timeline timeline = Timelines.of(desk);
        if (timeline.isEmpty()) {
            return Reply.done(Page.of(Span.faint("Nothing has happened in this attempt yet.")));
        }
        if (toFile) {
            return write(HtmlPage.of(timeline, desk.lesson().id().toString()), new Words(words.rest()).path());
        }
        if (words.first().equals(ALL)) {
            return Reply.done(LanePage.of(timeline));
        }
        return words.isEmpty() ? Reply.done(SummaryPage.of(timeline)) : around(timeline, words.first());
    }

    private static Reply around(Timeline timeline, String word) {
        int last = timeline.moments().size();
        if (!word.matches("\\d{1,7}") || Integer.parseInt(word) < 1 || Integer.parseInt(word) > last) {
            return Reply.refused("There is no moment " + word + "; there are 1 to " + last + ".");
        }
        return Reply.done(LanePage.around(timeline, Integer.parseInt(word)));
    }

    private static Reply write(String html, Path file) {
        try {
            Files.writeString(file, html, StandardCharsets.UTF_8);
        } catch (IOException e) {
            return Reply.refused("Cannot write " + file + " (" + e.getMessage() + "). Name another file.");
        }
        return Reply.done(Page.of(
                Span.good("Wrote "),
                Span.code(file.toString()),
                Span.plain(". Open it in any browser: "),
                Span.code(file.toAbsolutePath().toUri().toString())));
    }
}
