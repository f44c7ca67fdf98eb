package quorumbook.repl.cli.terminal;

import java.util.concurrent.locks.ReentrantLock;
import org.jline.terminal.Terminal;

/**
 * The scrolling part of the window, to which text is only appended. The exception is one temporary line, such as a spinner or a question,
 * which the next text erases. Callers must hold {@link #lock}.
 */
final class ScrollArea {
    final ReentrantLock lock = new ReentrantLock();

    private final Terminal terminal;
    private boolean atLineStart = true;
    private boolean hasTemporaryLine;

    ScrollArea(Terminal terminal) {
        this.terminal = terminal;
    }

    void write(String text) {
        if (text.isEmpty()) {
            return;
        }
        eraseTemporaryLine();
        terminal.writer().write(text);
        terminal.writer().flush();
        atLineStart = endsLine(text);
    }

    /** Writes an escape sequence that prints no characters, such as a colour change. */
    void writeEscapeSequence(String sequence) {
        if (!sequence.isEmpty()) {
            terminal.writer().write(sequence);
        }
    }

    /** Starts a new line, unless the cursor is already at the start of a line. */
    void freshLine() {
        eraseTemporaryLine();
        if (!atLineStart) {
            write("\n");
        }
    }

    /** Shows a temporary line, which the next text erases. Does nothing if the cursor is in the middle of a line. */
    void showTemporaryLine(String line) {
        if (atLineStart) {
            terminal.writer().write("\r\u001b[K" + line);
            terminal.writer().flush();
            hasTemporaryLine = true;
        }
    }

    void eraseTemporaryLine() {
        if (hasTemporaryLine) {
            terminal.writer().write("\r\u001b[K");
            terminal.writer().flush();
            hasTemporaryLine = false;
        }
    }

    /** Records that a line editor has finished and left the cursor at the start of a line. */
    void markLineStart() {
        atLineStart = true;
        hasTemporaryLine = false;
    }

    private static boolean endsLine(String text) {
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == 'm') {
            int escape = text.lastIndexOf("\u001b[", end - 1);
            if (escape < 0 || !isParameters(text, escape + 2, end - 1)) {
                break;
            }
            end = escape;
        }
        return end > 0 && text.charAt(end - 1) == '\n';
    }

    private static boolean isParameters(String text, int from, int to) {
        return text.substring(from, to).chars().allMatch(c -> c >= '0' && c <= '9' || c == ';');
    }
}
