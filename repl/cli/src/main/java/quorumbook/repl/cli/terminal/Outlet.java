package quorumbook.repl.cli.terminal;

import java.util.List;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.look.Harmless;
import quorumbook.repl.page.look.Look;
import quorumbook.repl.page.look.OutputWrapping;

/** Writes rendered rows and program output to the {@link Flow}. Program output is sanitized, and rows always start on a new line. */
final class Outlet {
    private final Flow flow;
    private final Ticking ticking;
    private final Look look;
    private final Harmless out;
    private final Harmless err;

    /** Guarded by {@link Flow#lock}. */
    private final OutputWrapping wrapping = new OutputWrapping();

    Outlet(Flow flow, Ticking ticking, Look look) {
        this.flow = flow;
        this.ticking = ticking;
        this.look = look;
        this.out = new Harmless(look.colours());
        this.err = new Harmless(look.colours());
    }

    /** Prints rows that are already rendered. */
    void print(List<String> rows) {
        flow.lock.lock();
        try {
            freshLine();
            flow.write(String.join("\n", rows) + "\n");
        } finally {
            flow.lock.unlock();
        }
    }

    /** Erases that many rows from the top of the window, and continues there. */
    void eraseWindow(int rows) {
        flow.lock.lock();
        try {
            // Row by row, because erasing the whole window would include the status line.
            flow.writeCode("\u001b[H\u001b[2K" + "\u001b[B\u001b[2K".repeat(rows - 1) + "\u001b[H");
        } finally {
            flow.lock.unlock();
        }
    }

    /** Resets any colour that program output has set, and starts a new line unless the cursor is at the start of one. */
    void freshLine() {
        flow.lock.lock();
        try {
            flow.write(wrapping.takeUnfinished());
            flow.writeCode(out.settle() + err.settle());
            flow.freshLine();
        } finally {
            flow.lock.unlock();
        }
    }

    void stream(Screen.Stream stream, String text, int columns) {
        Harmless filter = stream == Screen.Stream.OUT ? out : err;
        String clean;
        synchronized (filter) {
            clean = filter.pass(text);
        }
        if (stream == Screen.Stream.ERR && look.colours() == Look.Colours.ON && !clean.isEmpty()) {
            clean = "\u001b[31m" + clean + "\u001b[0m";
        }
        if (ticking.isTyping()) {
            ticking.above(clean);
            return;
        }
        flow.lock.lock();
        try {
            ticking.makeWay();
            boolean wraps = stream == Screen.Stream.OUT && look.motion() == Look.Motion.REPAINTS;
            flow.write(wraps ? wrapping.pass(clean, columns) : wrapping.takeUnfinished() + clean);
        } finally {
            flow.lock.unlock();
        }
    }
}
