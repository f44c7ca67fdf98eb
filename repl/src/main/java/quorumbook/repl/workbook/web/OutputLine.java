package quorumbook.repl.workbook.web;

import java.util.List;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Part;
import quorumbook.repl.page.look.Ink;
import quorumbook.repl.page.look.Look;
import quorumbook.repl.page.look.PageWriter;
import quorumbook.repl.page.look.Row;
import quorumbook.repl.page.look.Run;

/**
 * A line of what a command has shown, already translated.
 *
 * @param indent the column at which it continues if it is wrapped
 * @param isAligned whether it needs a font of fixed width
 * @param html rendered Markdown in place of the runs, or empty
 */
public record OutputLine(List<Run> runs, int indent, boolean isAligned, String html) {
    private static final Look LOOK = new Look(Look.Colours.ON, Look.Signs.GLYPHS, Look.Motion.REPAINTS);

    static OutputLine printed(String text) {
        return new OutputLine(List.of(new Run(Ink.PLAIN, text)), 0, true, "");
    }

    static List<OutputLine> of(Part part) {
        if (part instanceof Part.Line line) {
            return List.of(new OutputLine(Row.of(line.spans(), LOOK).runs(), line.indent(), line.indent() > 2, ""));
        }
        if (part instanceof Part.Markdown markdown) {
            return List.of(new OutputLine(
                    List.of(), 0, false, LessonHtml.of(Translator.current().value(markdown.source()))));
        }
        return new PageWriter(LOOK)
                .rows(new Page(List.of(part)), Look.UNKNOWN_COLUMNS).stream()
                        .map(row -> new OutputLine(row.runs(), 0, true, ""))
                        .toList();
    }
}
