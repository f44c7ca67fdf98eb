package quorumbook.repl.page.look;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import quorumbook.repl.page.Span;

/**
 * One row of the screen, as pieces of styled text from left to right.
 *
 * @param keepsWithNext whether the pager should avoid ending a screen after this row
 * @param heading the rows that are repeated above this row if it begins a screen
 */
public record Row(List<Run> runs, boolean keepsWithNext, List<Row> heading) {
    static final Row EMPTY = new Row(List.of());

    public Row {
        runs = List.copyOf(runs);
    }

    public Row(List<Run> runs) {
        this(runs, false, List.of());
    }

    Row keptWithNext() {
        return new Row(runs, true, heading);
    }

    static Row of(Run... runs) {
        return new Row(List.of(runs));
    }

    static Row of(Ink ink, String text) {
        return of(new Run(ink, text));
    }

    public static Row of(List<Span> spans, Look look) {
        return new Row(spans.stream().map(span -> Run.of(span, look)).toList());
    }

    /** Truncates the row to that many columns, including the ellipsis that is appended if anything is cut off. */
    public Row cut(int columns, String ellipsis) {
        if (columns() <= columns) {
            return this;
        }
        List<Run> kept = new ArrayList<>();
        int room = Math.max(0, columns - Columns.of(ellipsis));
        for (Run run : runs) {
            String text = Columns.cut(run.text(), room, "");
            kept.add(new Run(run.ink(), text));
            room -= Columns.of(text);
            if (text.length() < run.text().length()) {
                break;
            }
        }
        kept.add(Run.plain(ellipsis));
        return new Row(kept);
    }

    /** Returns a copy of this row with the margin in front. */
    Row after(List<Run> margin) {
        List<Run> all = new ArrayList<>(margin);
        all.addAll(runs);
        return new Row(all);
    }

    /** The row's width. A wide character, such as a Chinese one, takes two columns. */
    public int columns() {
        return runs.stream().mapToInt(run -> Columns.of(run.text())).sum();
    }

    public String text() {
        return runs.stream().map(Run::text).collect(Collectors.joining());
    }

    /** The row as it is sent to the terminal, with colour codes if they are on, and without a line break. */
    public String painted(Look.Colours colours) {
        if (colours == Look.Colours.OFF) {
            return text();
        }
        return runs.stream().map(run -> run.ink().paint(run.text())).collect(Collectors.joining());
    }
}
