package quorumbook.repl.grading.table;

import java.util.List;
import java.util.Optional;

/**
 * One way to read a file: a sheet of an xlsx file, or a CSV text split at one separator.
 *
 * @param name empty for CSV
 * @param separator empty for xlsx
 * @param rows the non-empty rows
 * @param unclosedRow the first row that continues into later lines because a quotation mark is missing
 */
record Sheet(String name, String separator, List<Row> rows, Optional<Row> unclosedRow) {}
