package quorumbook.repl.workbook.web;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import quorumbook.repl.page.Part;
import quorumbook.repl.page.look.Harmless;
import quorumbook.repl.page.look.Look;

/** The last lines that a command has shown. Not thread-safe. */
final class CommandOutput {
    static final int MAX_LINES = 300;
    private static final int MAX_LINE_LENGTH = 1000;

    private final Deque<OutputLine> lines = new ArrayDeque<>();
    private final Harmless harmless = new Harmless(Look.Colours.OFF);
    private final StringBuilder unfinished = new StringBuilder();
    private boolean isCut;

    void add(Part part) {
        if (!unfinished.isEmpty()) {
            print("\n");
        }
        OutputLine.of(part).forEach(this::keep);
    }

    void remove(Part part) {
        lines.removeAll(OutputLine.of(part));
    }

    void print(String text) {
        harmless.pass(text).chars().forEach(character -> {
            if (character == '\n') {
                keep(OutputLine.printed(unfinished.toString()));
                unfinished.setLength(0);
            } else if (unfinished.length() <= MAX_LINE_LENGTH) {
                unfinished.append(unfinished.length() < MAX_LINE_LENGTH ? (char) character : '…');
            }
        });
    }

    private void keep(OutputLine line) {
        lines.add(line);
        if (lines.size() > MAX_LINES) {
            lines.remove();
            isCut = true;
        }
    }

    List<OutputLine> lines() {
        List<OutputLine> all = new ArrayList<>(lines);
        if (isCut) {
            all.add(0, OutputLine.printed("The earlier lines are in the terminal."));
        }
        if (!unfinished.isEmpty()) {
            all.add(OutputLine.printed(unfinished.toString()));
        }
        return all;
    }
}
