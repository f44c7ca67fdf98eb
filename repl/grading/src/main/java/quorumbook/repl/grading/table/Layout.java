package quorumbook.repl.grading.table;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a kind of table looks like.
 *
 * @param <C> its columns
 */
public interface Layout<C> {
    Optional<C> column(String heading);

    /** Whether a row with these headings can be the header. */
    boolean isHeader(Set<C> columns);

    /** Whether these cells are certainly data, and so neither a title nor a line of a comment. */
    boolean isData(Map<C, String> cells);

    /** Gets a row with more cells than the header, which is refused unless this joins them. */
    default Row joinExtraCells(Row row, Map<C, Integer> columns, int width, String separator) {
        return row;
    }
}
