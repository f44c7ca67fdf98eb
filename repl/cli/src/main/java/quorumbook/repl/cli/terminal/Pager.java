package quorumbook.repl.cli.terminal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import quorumbook.repl.page.look.Columns;
import quorumbook.repl.page.look.Row;

/**
 * Computes where the screens of a long text begin and end, and reads the keys that scroll or exit the pager. Any other ordinary key also
 * exits the pager, and is passed on to the prompt.
 *
 * <p>JLine's {@code Less} does not fit: it takes a typed {@code /next} for a search, and replaces the box lines of a figure with ASCII or
 * with VT100 graphics, which not every terminal draws.
 */
final class Pager {
    private static final Duration KEY_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration ESCAPE_SEQUENCE_TIMEOUT = Duration.ofMillis(30);
    private static final int ESCAPE = 27;

    /** If at most this many rows remain, they are shown without waiting for a key. */
    static final int MAX_EXTRA_ROWS = 3;

    private final Keys keys;

    /** The scrolling that the user has requested. */
    enum Scroll {
        PAGE,
        ROW,
        PAGE_BACK,
        ROW_BACK,
        QUIT
    }

    Pager(Keys keys) {
        this.keys = keys;
    }

    /** The number of rows that fit into the window above the pager's first "more" prompt. */
    static int firstScreen(List<String> rows, int columns, int windowRows) {
        return countFittingRows(rows, 0, columns, windowRows - 1);
    }

    /** Drops empty rows, from the end, if the text is a few rows too long. Otherwise the text's top would scroll out of the window. */
    static List<String> withoutSurplusEmptyRows(List<String> rows, int columns, int windowRows) {
        int surplus = rows.stream().mapToInt(row -> heightOf(row, columns)).sum() - (windowRows - 1);
        List<String> remainingRows = new ArrayList<>(rows);
        for (int at = rows.size() - 1; at >= 0 && surplus > 0 && surplus <= MAX_EXTRA_ROWS; at--) {
            if (remainingRows.get(at).isEmpty()) {
                remainingRows.remove(at);
                surplus--;
            }
        }
        return remainingRows;
    }

    /**
     * The number of rows that fit into {@code availableLines} lines, starting at {@code from}. A row wider than the window takes several lines. If at
     * most {@link #MAX_EXTRA_ROWS} lines would remain, they are included.
     */
    static int countFittingRows(List<String> rows, int from, int columns, int availableLines) {
        int taken = 0;
        int end = from;
        while (end < rows.size()) {
            int height = heightOf(rows.get(end), columns);
            if (taken + height > availableLines && end > from) {
                break;
            }
            taken += height;
            end++;
        }
        int rest = rows.subList(end, Math.min(rows.size(), end + MAX_EXTRA_ROWS + 1)).stream()
                .mapToInt(row -> heightOf(row, columns))
                .sum();
        return (rest <= MAX_EXTRA_ROWS ? rows.size() : end) - from;
    }

    /**
     * The end index of the screen that starts at {@code from}. Rows that belong together move to the next screen, unless they fill a whole
     * screen.
     */
    static int endOfScreen(List<Row> rows, int from, int columns, int availableLines) {
        int end = from + countFittingRows(texts(rows), from, columns, availableLines);
        boolean scrollsDiagramOffScreen = end - from > availableLines
                && rows.subList(from, end).stream().limit(MAX_EXTRA_ROWS).anyMatch(Row::keepsWithNext);
        int limit = scrollsDiagramOffScreen ? from + Math.max(1, availableLines) : end;
        int groupBoundary = limit;
        while (groupBoundary > from && rows.get(groupBoundary - 1).keepsWithNext()) {
            groupBoundary--;
        }
        return groupBoundary > from ? groupBoundary : limit;
    }

    /** The end index of the row at {@code from} and the rows that must stay with it, such as the rows of one step of a diagram. */
    static int endOfRow(List<Row> rows, int from, int columns) {
        int last = from;
        while (last + 1 < rows.size()
                && (rows.get(last).keepsWithNext()
                        || (rows.get(last).runs().isEmpty()
                                && rows.get(last + 1).keepsWithNext()))) {
            last++;
        }
        return last + countFittingRows(texts(rows), last, columns, 1);
    }

    /** The start index of the screen that ends at {@code end}. The screen has at least one row, and starts with a whole diagram step. */
    static int startOfScreen(List<Row> rows, int end, int columns, int availableLines) {
        int start = startOfRow(rows, end);
        while (start > 0) {
            int earlier = startOfRow(rows, start);
            int height = rows.subList(earlier, end).stream()
                    .mapToInt(row -> heightOf(row.text(), columns))
                    .sum();
            if (height + rows.get(earlier).heading().size() > availableLines) {
                break;
            }
            start = earlier;
        }
        return start;
    }

    /** The start index of the group of rows that must stay together and that ends at {@code end}. */
    static int startOfRow(List<Row> rows, int end) {
        int start = Math.max(0, end - 1);
        while (start > 0 && rows.get(start - 1).keepsWithNext()) {
            start--;
        }
        return start;
    }

    private static List<String> texts(List<Row> rows) {
        return rows.stream().map(Row::text).toList();
    }

    private static int heightOf(String row, int columns) {
        int width = Columns.ofStyled(row);
        return Math.max(1, (width + columns - 1) / columns);
    }

    /** Waits for a key, and returns the scrolling that it requests. */
    Scroll readScroll() {
        while (true) {
            int key = keys.next(KEY_TIMEOUT);
            switch (key) {
                case Keys.NONE -> {
                    continue;
                }
                case ' ', 'f' -> {
                    return Scroll.PAGE;
                }
                case '\r', '\n', 'j' -> {
                    return Scroll.ROW;
                }
                case 'b' -> {
                    return Scroll.PAGE_BACK;
                }
                case 'q', 'Q', Keys.CTRL_C, Keys.END -> {
                    return Scroll.QUIT;
                }
                case ESCAPE -> {
                    return readEscapeSequence();
                }
                default -> {
                    keys.putBack(key);
                    return Scroll.QUIT;
                }
            }
        }
    }

    /** Reads an escape sequence. Up, Down, Page Up and Page Down scroll, Escape alone exits, and other sequences are ignored. */
    private Scroll readEscapeSequence() {
        StringBuilder sequence = new StringBuilder();
        for (int key = keys.next(ESCAPE_SEQUENCE_TIMEOUT); key >= 0; key = keys.next(ESCAPE_SEQUENCE_TIMEOUT)) {
            sequence.append((char) key);
            if (sequence.length() > 1 && key >= '@') {
                break;
            }
        }
        return switch (sequence.toString()) {
            case "" -> Scroll.QUIT;
            case "[6~" -> Scroll.PAGE;
            case "[B", "OB" -> Scroll.ROW;
            case "[5~" -> Scroll.PAGE_BACK;
            case "[A", "OA" -> Scroll.ROW_BACK;
            default -> readScroll();
        };
    }
}
