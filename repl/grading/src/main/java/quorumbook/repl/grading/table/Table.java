package quorumbook.repl.grading.table;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import quorumbook.lessons.text.LimitedInput;

/**
 * The rows of a CSV or xlsx file, whose encoding, separator or sheet, and header were detected automatically.
 *
 * @param separator empty for an xlsx file
 * @param columns the position of each recognised column; empty if there is no header
 * @param rows the non-empty rows below the header
 * @param <C> the columns of its {@link Layout}
 */
public record Table<C>(Path file, String separator, List<String> header, Map<C, Integer> columns, List<Row> rows) {
    /**
     * @param remarks gets a sentence for each guess, and for whatever is not read
     * @throws IOException if the file is neither text nor a workbook, or is too large
     * @throws IllegalArgumentException with the file, the line and what to do, if a row would be lost or shifted
     */
    public static <C> Table<C> read(Path file, int maxBytes, Layout<C> layout, Consumer<String> remarks)
            throws IOException {
        return of(file, LimitedInput.read(file, maxBytes), maxBytes, layout, remarks);
    }

    /** The same for content that was read from the file, or is to be written there. */
    public static <C> Table<C> of(Path file, byte[] bytes, int maxBytes, Layout<C> layout, Consumer<String> remarks)
            throws IOException {
        return new TableReader<>(file, layout, remarks).read(bytes, maxBytes);
    }

    /** The row's cells in the recognised columns. */
    public Map<C, String> cells(Row row) {
        Map<C, String> cells = new HashMap<>();
        columns.forEach((column, index) -> cells.put(column, row.cell(index)));
        return cells;
    }

    /** The file and the line, with which a message begins. */
    public String where(Row row) {
        return file + ":" + row.line();
    }

    public IllegalArgumentException refused(Row row, String why) {
        return new IllegalArgumentException(where(row) + ": " + why);
    }

    /** One remark on all these rows, which quotes the first. Empty if there are none. */
    public Optional<String> remark(List<Row> some, String what) {
        return some.stream()
                .findFirst()
                .map(first -> "%s: %s: '%s'%s."
                        .formatted(
                                where(first),
                                what,
                                first.excerpt(),
                                some.size() == 1
                                        ? ""
                                        : ", and %d more up to line %d"
                                                .formatted(
                                                        some.size() - 1,
                                                        some.get(some.size() - 1)
                                                                .line())));
    }
}
