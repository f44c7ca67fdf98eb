package quorumbook.repl.grading.table;

import java.util.List;
import java.util.stream.Collectors;

/**
 * One row of a file, without the spaces around its cells.
 *
 * @param line the number of the line on which the row begins
 */
public record Row(long line, List<String> cells) {
    private static final int LONGEST_EXCERPT = 60;

    public Row {
        cells = cells.stream().map(cell -> cell.replace('\u00a0', ' ').strip()).toList();
    }

    /** The text of the cell, or an empty string if the index is beyond the last cell. */
    public String cell(int index) {
        return index < cells.size() ? cells.get(index) : "";
    }

    boolean hasText() {
        return hasTextFrom(0);
    }

    boolean hasTextFrom(int index) {
        return cells.stream().skip(index).anyMatch(cell -> !cell.isEmpty());
    }

    boolean spansLines() {
        return cells.stream().anyMatch(cell -> cell.lines().count() > 1);
    }

    /** The beginning of the row, to be quoted in a message. */
    String excerpt() {
        String text = cells.stream()
                .filter(cell -> !cell.isEmpty())
                .collect(Collectors.joining(", "))
                .replaceAll("[\\p{Cc}\\p{Cf}]+", " ");
        return text.length() > LONGEST_EXCERPT ? text.substring(0, LONGEST_EXCERPT) + "…" : text;
    }
}
