package quorumbook.repl.grading.table;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Parses a CSV text once for each possible separator, so that the caller can choose the best result. */
final class CsvSheets {
    /** Matches lines that are not data: Excel's separator hint, and the code fence around a table that was copied from Markdown. */
    private static final Pattern MARKUP = Pattern.compile("sep=.?|```\\w*");

    private CsvSheets() {}

    static List<Sheet> of(String text) {
        // Try the comma last: in a one-column list it is part of a name, as in "Lovelace, Ada".
        return Stream.of("\t", ";", "|", ",")
                .map(separator -> sheet(text, separator))
                .toList();
    }

    private static Sheet sheet(String text, String separator) {
        List<String> lines = text.lines().toList();
        List<Row> rows = rows(text, separator);
        return new Sheet(
                "",
                separator,
                rows,
                IntStream.range(0, rows.size())
                        .filter(i -> rows.get(i).spansLines() && !isClosed(sourceText(rows, i, lines), separator))
                        .mapToObj(rows::get)
                        .findFirst());
    }

    @SuppressWarnings("removal") // The library has no other way to accept text after a closing quotation mark.
    static List<Row> rows(String text, String separator) {
        try {
            return rows(text, reader(separator).trimWhitespacesAroundQuotes(true));
        } catch (CsvParseException e) {
            // Retry for a cell such as '"Autumn" class'. The library cannot combine this option with trimming.
            return rows(text, reader(separator).allowExtraCharsAfterClosingQuote(true));
        }
    }

    private static List<Row> rows(String text, CsvReader.CsvReaderBuilder reader) {
        return reader.ofCsvRecord(text).stream()
                .map(record -> new Row(record.getStartingLineNumber(), record.getFields()))
                .filter(Row::hasText)
                .filter(row -> !MARKUP.matcher(String.join("", row.cells())).matches())
                .toList();
    }

    private static String sourceText(List<Row> rows, int index, List<String> lines) {
        int end = index + 1 < rows.size() ? (int) rows.get(index + 1).line() - 1 : lines.size();
        return String.join("\n", lines.subList((int) rows.get(index).line() - 1, end));
    }

    /**
     * Whether all quoted cells of the row are closed. An unclosed cell either absorbs the line that is appended here, or ends at the
     * opening quotation mark of another cell, which is a parse error.
     */
    private static boolean isClosed(String row, String separator) {
        try {
            return reader(separator).trimWhitespacesAroundQuotes(true).ofCsvRecord(row + "\nend").stream()
                            .count()
                    > 1;
        } catch (CsvParseException e) {
            return false;
        }
    }

    private static CsvReader.CsvReaderBuilder reader(String separator) {
        return CsvReader.builder()
                .fieldSeparator(separator)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE);
    }
}
