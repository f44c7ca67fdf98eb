package quorumbook.repl.page.timeline;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.history.History;
import quorumbook.labs.search.Counterexample;
import quorumbook.labs.search.Counterexample.Kind;
import quorumbook.labs.search.Counterexample.Role;
import quorumbook.labs.text.Texts;

/** A search's failing case as lines of text. */
public record ExampleText(List<Line> lines) {
    /** With the verdict around them, so many fit on a screen of 24 rows. */
    public static final int SCREEN_ROWS = 14;

    public static final int PAGE_ROWS = 24;

    public record Line(Kind kind, Role role, String text) {}

    /** Has no lines unless the failure is that of a search's case. */
    public static ExampleText of(History history, List<Integer> failure, int rows) {
        List<Line> lines = List.of();
        Optional<Counterexample> example = Counterexample.at(history, failure);
        // A step may take several lines.
        for (int steps = rows; example.isPresent() && steps > 0 && (steps == rows || lines.size() > rows); steps--) {
            lines = new StepColumns(example.get().shortenedTo(steps).steps()).lines();
        }
        return new ExampleText(lines);
    }

    /** A text by itself, translated and with its ids shortened. */
    public static String brief(String text) {
        return new ShortNames(Stream.of(text)).apply(text);
    }

    public String text() {
        return lines.stream().map(Line::text).collect(Texts.joining("\n"));
    }
}
