package quorumbook.repl.grading.table;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Describes one kind of table: how its header, columns and data rows are recognised.
 *
 * @param <C> the type that identifies a column
 */
public interface Layout<C> {
    Optional<C> column(String heading);

    /** Whether a row with these headings can be the header. */
    boolean isHeader(Set<C> columns);

    /** Whether these cells are certainly data, and so neither a title nor a line of a comment. */
    boolean isData(Map<C, String> cells);

    /** Joins the extra cells of a row that has more cells than the header's {@code width}. A row that is still too long is rejected. */
    default Row joinExtraCells(Row row, Map<C, Integer> columns, int width, String separator) {
        return row;
    }
}
