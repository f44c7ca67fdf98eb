package quorumbook.repl.cli.terminal;

import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.utils.InfoCmp.Capability;

/**
 * The status line: the last row of the window, which is excluded from scrolling. Callers must hold {@link ScrollArea#lock}.
 *
 * <p>This class writes VT100 escape sequences itself, because JLine's {@code Status} erases the last line of a running command's
 * output when the window shrinks.
 */
final class BottomLine {
    private static final int MIN_ROWS = 10;
    private static final int MIN_COLUMNS = 30;
    private static final String SAVE_CURSOR = "\u001b7";
    private static final String RESTORE_CURSOR = "\u001b8";
    private static final String RESET_SCROLL_REGION = "\u001b[r";
    /** Row 999 selects the last row at any height. The window may have grown, and its text moved down, before the resize is reported. */
    private static final String LAST_ROW = "\u001b[999;1H";

    private static final String DOWN_AND_UP = "\u001bD\u001b[A";
    private static final String ERASE_BELOW = "\u001b[J";

    private final Terminal terminal;
    private Size size = Size.of(0, 0);
    private String drawnText = "";
    private boolean shown;

    BottomLine(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Whether the window is large enough for a status line, and the terminal has the capabilities to reserve a row. */
    static boolean fits(Terminal terminal, Size size) {
        return size.getRows() >= MIN_ROWS
                && size.getColumns() >= MIN_COLUMNS
                && terminal.getStringCapability(Capability.change_scroll_region) != null
                && terminal.getStringCapability(Capability.cursor_address) != null
                && terminal.getStringCapability(Capability.save_cursor) != null;
    }

    boolean isShown() {
        return shown;
    }

    /** Whether the window's size has changed since the row was reserved. */
    boolean isMisplaced(Size currentSize) {
        return shown && (currentSize.getRows() != size.getRows() || currentSize.getColumns() != size.getColumns());
    }

    /** Draws the line if it differs from the displayed line. The line must fit the window's width. */
    void show(String line, Size currentSize) {
        if (!shown) {
            reserve(currentSize);
        }
        if (!line.equals(drawnText)) {
            // Turn off line wrapping, because a font may draw a symbol wider than expected, and the text must not wrap
            // then.
            write(SAVE_CURSOR + LAST_ROW + "\u001b[m\u001b[2K\u001b[?7l" + line + "\u001b[?7h" + RESTORE_CURSOR);
            drawnText = line;
        }
    }

    /** Erases the status line and makes its row scroll again. */
    void hide() {
        if (shown) {
            write(releaseSequence());
            shown = false;
        }
    }

    /** The escape sequence that releases the row. An exiting process prints it directly, because its terminal may be closed already. */
    String releaseSequence() {
        return shown ? SAVE_CURSOR + RESET_SCROLL_REGION + LAST_ROW + "\u001b[2K" + RESTORE_CURSOR : "";
    }

    /**
     * Releases the row after a resize. The position of the old status line is unknown then, so this erases everything below the cursor. The
     * cursor must be at the end of all text.
     */
    void releaseAfterResize() {
        write(SAVE_CURSOR + RESET_SCROLL_REGION + RESTORE_CURSOR + ERASE_BELOW);
        shown = false;
    }

    /** Makes the next {@link #show} draw the line even if its text is unchanged, as is needed after the screen was cleared. */
    void redrawNextTime() {
        drawnText = "";
    }

    /** Adds a free row below the cursor first, so that the status line does not overwrite the input line. */
    private void reserve(Size currentSize) {
        size = Size.of(currentSize.getColumns(), currentSize.getRows());
        write(DOWN_AND_UP + SAVE_CURSOR + "\u001b[1;" + (size.getRows() - 1) + "r" + RESTORE_CURSOR);
        shown = true;
        drawnText = "";
    }

    private void write(String text) {
        terminal.writer().write(text);
        terminal.writer().flush();
    }
}
