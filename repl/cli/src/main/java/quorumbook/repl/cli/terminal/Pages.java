package quorumbook.repl.cli.terminal;

import java.util.List;
import java.util.Optional;
import org.jline.terminal.Terminal;
import quorumbook.labs.text.Texts;
import quorumbook.repl.page.RemoteCommands;
import quorumbook.repl.page.look.Look;
import quorumbook.repl.page.look.Row;

/** Prints rows, and uses the {@link Pager} to show them one screen at a time if they do not fit into the window. */
final class Pages {
    private final Terminal terminal;
    private final Look look;
    private final Flow flow;
    private final Outlet outlet;
    private final Keys keys;
    private final Attention attention;
    private final Ticking ticking;

    Pages(Terminal terminal, Look look, Flow flow, Outlet outlet, Keys keys, Attention attention, Ticking ticking) {
        this.terminal = terminal;
        this.look = look;
        this.flow = flow;
        this.outlet = outlet;
        this.keys = keys;
        this.attention = attention;
        this.ticking = ticking;
    }

    int columns() {
        int columns = terminal.getColumns();
        return columns > 0 ? columns : Look.UNKNOWN_COLUMNS;
    }

    /** The height of the scrolling area. It excludes the status line even on the first page, before that line appears with the prompt. */
    private int windowRows() {
        int rows = terminal.getRows();
        return rows <= 0 ? Integer.MAX_VALUE : Math.max(4, rows - (ticking.keepsStateInSight() ? 1 : 0));
    }

    /** Prints all rows at once if they fit, if the terminal only appends text, or if the user has already typed ahead. */
    void show(List<Row> rows, Optional<RemoteCommands> remote) {
        List<String> all = painted(rows);
        List<String> squeezed =
                look.motion() == Look.Motion.APPENDS ? all : Pager.squeezed(all, columns(), windowRows());
        boolean fits = Pager.firstScreen(squeezed, columns(), windowRows()) >= squeezed.size();
        if (fits || look.motion() == Look.Motion.APPENDS || !keys.isEmpty()) {
            outlet.print(squeezed);
            return;
        }
        Runnable quit = () -> keys.putBack(Keys.CTRL_C);
        Runnable before = attention.turn(quit);
        remote.ifPresent(commands -> commands.setPager(Optional.of(quit)));
        try {
            ticking.withoutNotices(() -> attention.listening(() -> turn(rows, showScreen(rows, 0))));
        } finally {
            remote.ifPresent(commands -> commands.setPager(Optional.empty()));
            attention.turn(before);
        }
    }

    private void turn(List<Row> rows, int first) {
        Pager pager = new Pager(keys);
        int top = 0;
        int shown = first;
        while (shown < rows.size()) {
            int left = rows.size() - shown;
            Pager.Turn turn = ticking.during(
                    new Question(flow, look.words(Texts.of("-- {0} more: Space, Enter, b (back), q --", left))),
                    pager::turn);
            if (turn == Pager.Turn.ENOUGH) {
                outlet.print(List.of(look.words("…")));
                return;
            }
            if (turn == Pager.Turn.PAGE_BACK || turn == Pager.Turn.ROW_BACK) {
                top = turn == Pager.Turn.ROW_BACK ? Pager.startOfRow(rows, top) : startOfScreen(rows, top);
                outlet.eraseWindow(windowRows());
                shown = showScreen(rows, top);
            } else {
                shown = turn == Pager.Turn.ROW
                        ? print(rows, shown, Pager.endOfRow(rows, shown, columns()))
                        : showScreen(rows, shown);
                top = Math.max(top, startOfScreen(rows, shown));
            }
        }
    }

    private int startOfScreen(List<Row> rows, int end) {
        return Pager.startOfScreen(rows, end, columns(), windowRows() - 1);
    }

    /** Returns the first row that is not shown yet. */
    private int showScreen(List<Row> rows, int from) {
        List<Row> heading = rows.get(from).heading();
        print(heading, 0, heading.size());
        return print(rows, from, Pager.endOfScreen(rows, from, columns(), windowRows() - 1 - heading.size()));
    }

    private int print(List<Row> rows, int from, int to) {
        if (from < to) {
            outlet.print(painted(rows.subList(from, to)));
        }
        return to;
    }

    private List<String> painted(List<Row> rows) {
        return rows.stream().map(row -> row.painted(look.colours())).toList();
    }
}
