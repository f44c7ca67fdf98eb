package quorumbook.repl.grading.table;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Changes rows of a CSV file. Its separator, its other columns and the text of its other rows stay as they are. */
public final class TableEditor<C> {
    private final Table<C> table;
    private final List<String> lines;
    private final String lineEnd;
    private final NavigableMap<Long, Row> rows = new TreeMap<>();
    private final StringBuilder addedLines = new StringBuilder();

    /** @param text the text from which the table was read */
    public TableEditor(Table<C> table, String text) {
        this.table = table;
        lineEnd = text.contains("\r\n") ? "\r\n" : "\n";
        lines = new ArrayList<>(
                text.replace("\uFEFF", "").lines().map(line -> line + lineEnd).toList());
        table.rows().forEach(row -> rows.put(row.line(), row));
    }

    public void add(Map<C, String> cells) {
        addedLines.append(format(new Row(0, List.of()), cells));
    }

    public void change(long line, Map<C, String> cells) {
        remove(line);
        lines.set((int) line - 1, format(Objects.requireNonNull(rows.get(line)), cells));
    }

    public void remove(long line) {
        long next = Objects.requireNonNullElse(rows.higherKey(line), lines.size() + 1L);
        Collections.fill(lines.subList((int) line - 1, (int) next - 1), "");
    }

    /** Whether that row has text in a column that the layout does not know. */
    public boolean hasOtherCells(long line) {
        Row row = Objects.requireNonNull(rows.get(line));
        return IntStream.range(0, row.cells().size())
                .anyMatch(index -> !table.columns().containsValue(index)
                        && !row.cell(index).isEmpty());
    }

    /** The edited file's text. It starts with a byte order mark, so that Excel reads and saves the file as UTF-8. */
    public String text() {
        return "\uFEFF" + String.join("", lines) + addedLines;
    }

    private String format(Row row, Map<C, String> changedCells) {
        String[] cells =
                IntStream.range(0, table.header().size()).mapToObj(row::cell).toArray(String[]::new);
        table.columns().forEach((column, index) -> cells[index] = changedCells.getOrDefault(column, cells[index]));
        return Stream.of(cells).map(TableEditor::quoted).collect(Collectors.joining(table.separator(), "", lineEnd));
    }

    /** Quotes a cell that contains any common separator, because a spreadsheet program may use another separator than the file does. */
    private static String quoted(String cell) {
        return cell.matches("[^,;|\t\"\r\n]*") ? cell : "\"" + cell.replace("\"", "\"\"") + "\"";
    }
}
