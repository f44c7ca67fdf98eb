package quorumbook.repl.page.look;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Part;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Tone;

/** Renders a {@link Page} as rows of a given width. Code and program output are wrapped only in a terminal. */
public final class PageWriter {
    private final Look look;

    public PageWriter(Look look) {
        this.look = look;
    }

    public List<Row> rows(Page page, int width) {
        int prose = Math.min(width, Look.PROSE_COLUMNS);
        List<Row> rows = new ArrayList<>();
        page.parts().forEach(part -> rows.addAll(rows(part, prose, width)));
        return rows;
    }

    /** The page as text for the terminal, with a line break after each row. */
    public String text(Page page, int width) {
        return rows(page, width).stream()
                .map(row -> row.painted(look.colours()) + "\n")
                .collect(Collectors.joining());
    }

    private List<Row> rows(Part part, int prose, int width) {
        if (part instanceof Part.Line line) {
            return Wrapping.rows(runs(line), prose, line.indent());
        }
        if (part instanceof Part.Markdown markdown) {
            return new MarkdownRows(look).rows(Translator.current().value(markdown.source()), prose);
        }
        if (part instanceof Part.Options options) {
            return new MarkdownRows(look).rows(options, prose);
        }
        if (part instanceof Part.Verbatim verbatim) {
            Ink ink = Ink.of(verbatim.tone());
            String text = Translator.current().value(verbatim.text()).stripTrailing();
            if (look.motion() == Look.Motion.REPAINTS) {
                text = verbatim.tone() == Tone.CODE ? CodeWrapping.of(text, width) : OutputWrapping.of(text, width);
            }
            return text.lines()
                    .map(line -> line.isEmpty() ? Row.EMPTY : Row.of(ink, look.words(Harmless.inLine(line))))
                    .toList();
        }
        if (part instanceof Part.Folded folded) {
            return rows(Page.of(Span.faint(folded.pointer())), width);
        }
        if (part instanceof Part.Table table) {
            return grid(table).rows(look, width);
        }
        if (part instanceof Part.Excerpt excerpt) {
            return ExcerptRows.of(excerpt, look, width);
        }
        if (part instanceof Part.Lanes lanes) {
            return LaneRows.of(lanes, look, width);
        }
        if (part instanceof Part.Drawing drawing) {
            return FigureRows.of(drawing.figure(), look, prose);
        }
        return List.of(Row.EMPTY);
    }

    private List<Run> runs(Part.Line line) {
        List<Run> runs = new ArrayList<>();
        String previous = "";
        for (Span span : line.spans()) {
            Run run = Run.of(span, look);
            runs.add(new Run(run.ink(), Translator.current().after(previous, run.text())));
            previous = run.text();
        }
        return runs;
    }

    private Grid grid(Part.Table table) {
        List<List<Run>> header = table.header().stream()
                .map(cell -> List.of(Run.of(Span.strong(cell), look)))
                .toList();
        List<List<List<Run>>> rows = table.rows().stream()
                .map(row ->
                        row.stream().map(cell -> List.of(Run.of(cell, look))).toList())
                .toList();
        return new Grid(header, rows, Grid.Rules.BLANKS);
    }
}
