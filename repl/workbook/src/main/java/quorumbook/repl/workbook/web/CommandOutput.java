package quorumbook.repl.workbook.web;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import quorumbook.repl.page.look.DisplayMode;
import quorumbook.repl.page.look.EscapeFilter;
import quorumbook.repl.page.look.TextStyle;

/** The last lines that a command has shown. Not thread-safe. */
final class CommandOutput {
    static final int MAX_LINES = 500;
    private static final int MAX_LINE_LENGTH = 1000;
    /** The lines shown while a command prints very much. With more lines, the browser would be too busy to react to the Stop button. */
    private static final int LINES_WHILE_FLOODING = 40;

    private final List<OutputLine> lines = new ArrayList<>();
    private final EscapeFilter sanitizer = new EscapeFilter(DisplayMode.Colours.OFF);
    private final StringBuilder unfinishedLine = new StringBuilder();
    private TextStyle style = TextStyle.PLAIN;
    private boolean hasDroppedLines;

    void add(OutputLine line) {
        if (!unfinishedLine.isEmpty()) {
            print(style, "\n");
        }
        if (line instanceof OutputLine.Options answered && answered.choice().isPresent()) {
            OutputLine asked = new OutputLine.Options(answered.html(), Optional.empty());
            Collections.replaceAll(lines, asked, answered);
        } else {
            append(line);
        }
    }

    void print(TextStyle style, String text) {
        this.style = style;
        sanitizer.filter(text).chars().forEach(character -> {
            if (character == '\n') {
                append(OutputLine.printed(style, unfinishedLine.toString()));
                unfinishedLine.setLength(0);
            } else if (unfinishedLine.length() <= MAX_LINE_LENGTH) {
                unfinishedLine.append(unfinishedLine.length() < MAX_LINE_LENGTH ? (char) character : '…');
            }
        });
    }

    private void append(OutputLine line) {
        lines.add(line);
        cutTo(MAX_LINES);
    }

    boolean isEmpty() {
        return lines.isEmpty();
    }

    /** Drops the oldest lines beyond the limit, and returns how many are left. */
    int cutTo(int maxLines) {
        while (lines.size() > maxLines) {
            lines.remove(0);
            hasDroppedLines = true;
        }
        return lines.size();
    }

    List<OutputLine> lines(boolean isRunning) {
        List<OutputLine> all = new ArrayList<>(lines);
        if (hasDroppedLines && isRunning) {
            all.subList(0, Math.max(0, all.size() - LINES_WHILE_FLOODING)).clear();
        }
        if (hasDroppedLines) {
            all.add(0, OutputLine.printed(TextStyle.FAINT, "The earlier lines are in the terminal."));
        }
        if (!unfinishedLine.isEmpty()) {
            all.add(OutputLine.printed(style, unfinishedLine.toString()));
        }
        return all;
    }
}
