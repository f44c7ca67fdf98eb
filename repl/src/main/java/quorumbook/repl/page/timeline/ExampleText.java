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

    private static final int MIN_ROWS_ABOVE_BARS = 4;

    public record Line(Kind kind, Role role, String text) {}

    /** Has no lines unless the failure is that of a search's case, or of calls that are not linearizable. */
    public static ExampleText of(History history, List<Integer> failure, int rows) {
        List<Line> bars = CallBars.at(history, failure).map(CallBars::lines).orElse(List.of());
        int left = rows - bars.size();
        List<Line> steps = bars.isEmpty() || left >= MIN_ROWS_ABOVE_BARS ? steps(history, failure, left) : List.of();
        return new ExampleText(Stream.concat(steps.stream(), bars.stream()).toList());
    }

    private static List<Line> steps(History history, List<Integer> failure, int rows) {
        List<Line> lines = List.of();
        Optional<Counterexample> example = Counterexample.at(history, failure);
        // A step may take several lines.
        for (int steps = rows; example.isPresent() && steps > 0 && (steps == rows || lines.size() > rows); steps--) {
            lines = new StepColumns(example.get(), steps).lines();
        }
        return lines;
    }

    /** A text by itself, translated and with its ids shortened. */
    public static String brief(String text) {
        return new ShortNames(Stream.of(text)).apply(text);
    }

    public String text() {
        return lines.stream().map(Line::text).collect(Texts.joining("\n"));
    }
}
