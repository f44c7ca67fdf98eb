package quorumbook.repl.cli.terminal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jline.terminal.Terminal;
import quorumbook.labs.text.Texts;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.look.Columns;
import quorumbook.repl.page.look.DisplayMode;
import quorumbook.repl.page.look.PageWriter;

/** Shows a changing page until a key is pressed, either on the terminal's alternate screen or by appending the new rows. */
final class PageFollower {
    private static final Duration REFRESH_INTERVAL = Duration.ofMillis(500);
    private static final String ENTER_ALTERNATE_SCREEN = "\u001b[?1049h\u001b[?25l";
    private static final String LEAVE_ALTERNATE_SCREEN = "\u001b[?25h\u001b[?1049l";

    private final Terminal terminal;
    private final DisplayMode displayMode;
    private final PageWriter writer;
    private final Keys keys;

    PageFollower(Terminal terminal, DisplayMode displayMode, Keys keys) {
        this.terminal = terminal;
        this.displayMode = displayMode;
        this.writer = new PageWriter(displayMode);
        this.keys = keys;
    }

    /** Redraws the page on the alternate screen, and returns the rows that were shown last. No other thread may write meanwhile. */
    List<String> followByRedrawing(Callable<Page> pages) throws Exception {
        write(ENTER_ALTERNATE_SCREEN);
        try {
            while (true) {
                List<String> rows = rows(pages.call());
                render(rows);
                if (awaitKey() != Keys.NONE) {
                    return rows;
                }
            }
        } finally {
            write(LEAVE_ALTERNATE_SCREEN);
        }
    }

    private void render(List<String> rows) {
        int height = Math.max(4, terminal.getRows());
        int visibleRows = Math.min(rows.size(), height - 2);
        StringBuilder screen = new StringBuilder("\u001b[H");
        for (String row : rows.subList(0, visibleRows)) {
            screen.append(row).append("\u001b[K\r\n");
        }
        String moreRowsText = visibleRows < rows.size() ? Texts.of("{0} more rows. ", rows.size() - visibleRows) : "";
        String hint =
                Columns.cut(displayMode.displayText(Texts.of("{0}Any key ends this.", moreRowsText)), columns(), "");
        screen.append("\u001b[J\u001b[").append(height).append(";1H").append(hint);
        write(screen.toString());
    }

    /** Passes all rows to {@code print} at first, and after each refresh only the rows that are new. */
    void followByAppending(Callable<Page> pages, java.util.function.Consumer<List<String>> print) throws Exception {
        List<String> before = List.of();
        do {
            List<String> now = rows(pages.call());
            List<String> fresh = new ArrayList<>(now);
            fresh.removeAll(before);
            if (!fresh.isEmpty()) {
                print.accept(fresh);
            }
            before = now;
        } while (awaitKey() == Keys.NONE);
    }

    /** Waits until the next refresh is due. Returns the key that was pressed meanwhile, or {@link Keys#NONE}. */
    private int awaitKey() throws InterruptedException {
        int key = keys.next(REFRESH_INTERVAL);
        if (Thread.interrupted()) {
            throw new InterruptedException("asked to stop");
        }
        return key;
    }

    private List<String> rows(Page page) {
        return writer.rows(page, columns()).stream()
                .map(row -> row.styled(displayMode.colours()))
                .toList();
    }

    private int columns() {
        return terminal.getColumns() > 0 ? terminal.getColumns() : DisplayMode.UNKNOWN_COLUMNS;
    }

    private void write(String text) {
        terminal.writer().write(text);
        terminal.writer().flush();
    }
}
