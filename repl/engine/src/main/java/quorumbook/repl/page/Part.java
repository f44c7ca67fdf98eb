package quorumbook.repl.page;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import quorumbook.lessons.figure.Figure;

/** A part of a page. */
public sealed interface Part {
    /**
     * One paragraph, wrapped to the window; its second and later lines begin at column {@code indent}.
     *
     * @param indent columns that continuation lines are indented by
     * @param file one that the line is about, which the live page offers for download
     */
    record Line(List<Span> spans, int indent, Optional<Path> file) implements Part {
        public Line {
            spans = List.copyOf(spans);
        }
    }

    /** CommonMark with tables, rendered and wrapped by the terminal. */
    record Markdown(String source) implements Part {}

    /** The options of a question, each in Markdown and already translated. They are labelled with letters, as on the site. */
    record Options(List<String> texts) implements Part {
        public Options {
            texts = List.copyOf(texts);
        }

        public static String label(int index) {
            return Character.toString('A' + index);
        }
    }

    /** The indexes of the chosen and the right option, which the live page marks. A terminal shows an empty line. */
    record Choice(Options options, int chosen, int right) implements Part {}

    /** Text whose line breaks and spaces stay as they are (a program's output, a picture of a cluster). */
    record Verbatim(Tone tone, String text) implements Part {}

    /**
     * A line of code with marks below a part of it. A line that is wider than the window is cut around that part.
     *
     * @param margin begins both rows
     */
    record Excerpt(String margin, String line, int from, int to) implements Part {
        /** As {@code jshell} draws them: {@code ^} for one column, else {@code ^--^}. */
        public static String marks(int columns) {
            return columns <= 1 ? "^" : "^" + "-".repeat(columns - 2) + "^";
        }

        /** Both rows, uncut. */
        public String text() {
            return margin + line + "\n" + margin + line.substring(0, from).replaceAll("[^\t]", " ") + marks(to - from);
        }
    }

    /**
     * Rows of cells in columns, the widest column wrapped if need be; an empty header shows none. A row of one cell among
     * longer rows is a heading, and spans all columns.
     */
    record Table(List<String> header, List<List<Span>> rows) implements Part {
        public Table {
            header = List.copyOf(header);
            rows = rows.stream().map(List::copyOf).toList();
        }
    }

    /**
     * Rows beside a picture that runs down the left: drawn where characters can be, else each row in words alone.
     *
     * @param rows those that only draw have no {@code lead}, and are not there in words
     */
    record Lanes(List<LaneRow> rows) implements Part {
        public Lanes {
            rows = List.copyOf(rows);
        }
    }

    /**
     * A row of {@link Lanes}.
     *
     * @param lead what begins the row, in words too
     * @param picture what is drawn between
     * @param below what is drawn instead where the text goes on in another row
     * @param text what the row says, wrapped to the window
     */
    record LaneRow(List<Span> lead, List<Span> picture, List<Span> below, List<Span> text) {
        public LaneRow {
            lead = List.copyOf(lead);
            picture = List.copyOf(picture);
            below = List.copyOf(below);
            text = List.copyOf(text);
        }
    }

    /**
     * Output that few readers need. The live page opens it with a click on its title.
     *
     * @param pointer is all that a terminal shows, and names the command that prints the text
     */
    record Folded(String title, String text, String pointer) implements Part {}

    /** A lesson's figure, already translated. */
    record Drawing(Figure figure) implements Part {}

    /** An empty line. */
    record Gap() implements Part {}
}
