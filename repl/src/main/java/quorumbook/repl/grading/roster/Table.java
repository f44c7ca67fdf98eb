package quorumbook.repl.grading.roster;

import de.siegmar.fastcsv.reader.CsvReader;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rows of a text file, with its separator and its header found.
 *
 * @param columns the position of each understood column; empty if there is no header
 * @param rows below the header, without empty ones
 */
public record Table(List<String> header, Map<Column, Integer> columns, List<Row> rows) {
    /** The comma is last: in a list with one column it is part of a name. */
    private static final List<Character> SEPARATORS = List.of('\t', ';', ',');

    private static final int MOST_TITLE_ROWS = 20;

    public record Row(long line, List<String> cells) {
        public Row {
            cells = cells.stream()
                    .map(cell -> cell.replace('\u00a0', ' ').strip())
                    .toList();
        }

        boolean hasText() {
            return cells.stream().anyMatch(cell -> !cell.isEmpty());
        }

        private boolean hasDigit() {
            return cells.stream().flatMapToInt(String::chars).anyMatch(Character::isDigit);
        }

        public String cell(int index) {
            return index < cells.size() ? cells.get(index) : "";
        }
    }

    /** The header is the row, and the separator the one, with which most columns are understood. */
    public static Table of(String text) {
        return best(SEPARATORS.stream().map(separator -> rows(text, separator)).toList());
    }

    /** @param parsed the ways to read one file: by separator, or by sheet */
    static Table best(List<List<Row>> parsed) {
        return parsed.stream()
                .flatMap(Table::candidates)
                .reduce((best, next) -> next.columns.size() > best.columns.size() ? next : best)
                .orElseGet(() -> new Table(List.of(), Map.of(), withoutHeadings(mostCells(parsed))));
    }

    /** A first row that is as full as the others, and the only one without a number, has headings that are not understood. */
    private static List<Row> withoutHeadings(List<Row> rows) {
        boolean headed = rows.size() > 2
                && rows.get(0).cells().size() > 1
                && !rows.get(0).hasDigit()
                && !rows.get(0).cells().contains("")
                && rows.get(0).cells().stream().noneMatch(cell -> cell.contains("@"))
                && rows.stream()
                        .skip(1)
                        .allMatch(row -> row.hasDigit()
                                && row.cells().size() <= rows.get(0).cells().size());
        return headed ? rows.subList(1, rows.size()) : rows;
    }

    private static List<Row> mostCells(List<List<Row>> parsed) {
        return parsed.stream()
                .max(Comparator.comparingLong(rows ->
                        rows.stream().filter(row -> row.cells().size() > 1).count()))
                .orElseThrow();
    }

    private static Stream<Table> candidates(List<Row> rows) {
        return Stream.iterate(0, index -> index < Math.min(rows.size(), MOST_TITLE_ROWS), index -> index + 1)
                .flatMap(index -> withHeader(rows.get(index).cells(), rows.subList(index + 1, rows.size())).stream());
    }

    private static Optional<Table> withHeader(List<String> header, List<Row> rows) {
        Map<Column, Integer> columns = new EnumMap<>(Column.class);
        for (int i = 0; i < header.size(); i++) {
            int index = i;
            // "Sid" is a student in a list of names; "SID" is Gradescope's heading.
            Column.headed(header.get(i))
                    .filter(any -> !header.get(index).equals("Sid"))
                    .ifPresent(column -> columns.putIfAbsent(column, index));
        }
        return columns.keySet().stream().anyMatch(Column::identifiesAStudent)
                ? Optional.of(new Table(header, columns, rows))
                : Optional.empty();
    }

    private static List<Row> rows(String text, char separator) {
        return CsvReader.builder()
                .fieldSeparator(separator)
                .allowExtraFields(true)
                .allowMissingFields(true)
                .allowExtraCharsAfterClosingQuote(true)
                .ofCsvRecord(text)
                .stream()
                .map(record -> new Row(record.getStartingLineNumber(), record.getFields()))
                .filter(Row::hasText)
                .toList();
    }
}
