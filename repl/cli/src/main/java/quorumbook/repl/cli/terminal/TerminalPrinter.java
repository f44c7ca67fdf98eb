package quorumbook.repl.cli.terminal;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.look.DisplayMode;
import quorumbook.repl.page.look.EscapeFilter;
import quorumbook.repl.page.look.OutputWrapping;

/** Writes rendered rows and program output to the {@link ScrollArea}. Program output is sanitized, and rows always start on a new line. */
final class TerminalPrinter {
    private final ScrollArea scrollArea;
    private final ScreenUpdater updater;
    private final DisplayMode displayMode;
    private final EscapeFilter out;
    private final EscapeFilter err;

    /** Guarded by {@link ScrollArea#lock}. */
    private final OutputWrapping wrapping = new OutputWrapping();

    TerminalPrinter(ScrollArea scrollArea, ScreenUpdater updater, DisplayMode displayMode) {
        this.scrollArea = scrollArea;
        this.updater = updater;
        this.displayMode = displayMode;
        this.out = new EscapeFilter(displayMode.colours());
        this.err = new EscapeFilter(displayMode.colours());
    }

    /** Prints rows that are already rendered. */
    void print(List<String> rows) {
        scrollArea.lock.lock();
        try {
            freshLine();
            scrollArea.write(String.join("\n", rows) + "\n");
        } finally {
            scrollArea.lock.unlock();
        }
    }

    /** Erases that many rows from the top of the window, and continues there. */
    void eraseWindow(int rows) {
        scrollArea.lock.lock();
        try {
            // Row by row, because erasing the whole window would include the status line.
            scrollArea.writeEscapeSequence("\u001b[H\u001b[2K" + "\u001b[B\u001b[2K".repeat(rows - 1) + "\u001b[H");
        } finally {
            scrollArea.lock.unlock();
        }
    }

    /** Resets any colour that program output has set, and starts a new line unless the cursor is at the start of a line. */
    void freshLine() {
        scrollArea.lock.lock();
        try {
            scrollArea.write(wrapping.takeUnfinished());
            scrollArea.writeEscapeSequence(out.reset() + err.reset());
            scrollArea.freshLine();
        } finally {
            scrollArea.lock.unlock();
        }
    }

    void stream(Screen.Stream stream, String text, int columns) {
        EscapeFilter filter = stream == Screen.Stream.OUT ? out : err;
        String clean;
        synchronized (filter) {
            clean = filter.filter(text);
        }
        if (stream == Screen.Stream.ERR && displayMode.colours() == DisplayMode.Colours.ON && !clean.isEmpty()) {
            clean = Stream.of(clean.split("(?<=\n)"))
                    .map(line -> stream.showsAsError(line) ? "\u001b[31m" + line + "\u001b[0m" : line)
                    .collect(Collectors.joining());
        }
        if (updater.isTyping()) {
            updater.queueOutput(clean);
            return;
        }
        scrollArea.lock.lock();
        try {
            updater.redrawIfResized();
            boolean wraps = stream == Screen.Stream.OUT && displayMode.redrawing() == DisplayMode.Redrawing.IN_PLACE;
            scrollArea.write(wraps ? wrapping.wrap(clean, columns) : wrapping.takeUnfinished() + clean);
        } finally {
            scrollArea.lock.unlock();
        }
    }
}
