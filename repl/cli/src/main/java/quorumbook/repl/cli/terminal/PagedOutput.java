package quorumbook.repl.cli.terminal;

import java.util.List;
import java.util.Optional;
import org.jline.terminal.Terminal;
import quorumbook.labs.text.Texts;
import quorumbook.repl.page.RemoteCommands;
import quorumbook.repl.page.look.DisplayMode;
import quorumbook.repl.page.look.Row;

/** Prints rows, and uses the {@link Pager} to show them one screen at a time if they do not fit into the window. */
final class PagedOutput {
    private final Terminal terminal;
    private final DisplayMode displayMode;
    private final ScrollArea scrollArea;
    private final TerminalPrinter printer;
    private final Keys keys;
    private final CtrlCHandler ctrlC;
    private final ScreenUpdater updater;

    PagedOutput(
            Terminal terminal,
            DisplayMode displayMode,
            ScrollArea scrollArea,
            TerminalPrinter printer,
            Keys keys,
            CtrlCHandler ctrlC,
            ScreenUpdater updater) {
        this.terminal = terminal;
        this.displayMode = displayMode;
        this.scrollArea = scrollArea;
        this.printer = printer;
        this.keys = keys;
        this.ctrlC = ctrlC;
        this.updater = updater;
    }

    int columns() {
        int columns = terminal.getColumns();
        return columns > 0 ? columns : DisplayMode.UNKNOWN_COLUMNS;
    }

    /** The height of the scrolling area. The status line's row is excluded even on the first page, before the status line is shown. */
    private int windowRows() {
        int rows = terminal.getRows();
        return rows <= 0 ? Integer.MAX_VALUE : Math.max(4, rows - (updater.hasStatusLine() ? 1 : 0));
    }

    /** Shows the rows with the pager, or all at once if they fit, if the terminal only appends text, or if the user has typed ahead. */
    void show(List<Row> rows, Optional<RemoteCommands> remote) {
        List<String> all = rendered(rows);
        List<String> compacted = displayMode.redrawing() == DisplayMode.Redrawing.APPEND_ONLY
                ? all
                : Pager.withoutSurplusEmptyRows(all, columns(), windowRows());
        boolean fits = Pager.firstScreen(compacted, columns(), windowRows()) >= compacted.size();
        if (fits || displayMode.redrawing() == DisplayMode.Redrawing.APPEND_ONLY || !keys.isEmpty()) {
            printer.print(compacted);
            return;
        }
        Runnable quit = () -> keys.putBack(Keys.CTRL_C);
        Runnable before = ctrlC.replaceAction(quit);
        remote.ifPresent(commands -> commands.setPager(Optional.of(quit)));
        try {
            updater.withoutNotices(() -> ctrlC.whileListening(() -> runPager(rows, showScreen(rows, 0))));
        } finally {
            remote.ifPresent(commands -> commands.setPager(Optional.empty()));
            ctrlC.replaceAction(before);
        }
    }

    private void runPager(List<Row> rows, int first) {
        Pager pager = new Pager(keys);
        int top = 0;
        int shownRows = first;
        while (shownRows < rows.size()) {
            int left = rows.size() - shownRows;
            Pager.Scroll scroll = updater.whileTyping(
                    new PagerQuestion(
                            scrollArea,
                            displayMode.displayText(Texts.of("-- {0} more: Space, Enter, b (back), q --", left))),
                    pager::readScroll);
            if (scroll == Pager.Scroll.QUIT) {
                printer.print(List.of(displayMode.displayText("…")));
                return;
            }
            if (scroll == Pager.Scroll.PAGE_BACK || scroll == Pager.Scroll.ROW_BACK) {
                top = scroll == Pager.Scroll.ROW_BACK ? Pager.startOfRow(rows, top) : startOfScreen(rows, top);
                printer.eraseWindow(windowRows());
                shownRows = showScreen(rows, top);
            } else {
                shownRows = scroll == Pager.Scroll.ROW
                        ? print(rows, shownRows, Pager.endOfRow(rows, shownRows, columns()))
                        : showScreen(rows, shownRows);
                top = Math.max(top, startOfScreen(rows, shownRows));
            }
        }
    }

    private int startOfScreen(List<Row> rows, int end) {
        return Pager.startOfScreen(rows, end, columns(), windowRows() - 1);
    }

    /** Prints one screen that starts at {@code from}, and returns the index of the first row that is not shown yet. */
    private int showScreen(List<Row> rows, int from) {
        List<Row> heading = rows.get(from).heading();
        print(heading, 0, heading.size());
        return print(rows, from, Pager.endOfScreen(rows, from, columns(), windowRows() - 1 - heading.size()));
    }

    private int print(List<Row> rows, int from, int to) {
        if (from < to) {
            printer.print(rendered(rows.subList(from, to)));
        }
        return to;
    }

    private List<String> rendered(List<Row> rows) {
        return rows.stream().map(row -> row.styled(displayMode.colours())).toList();
    }
}
