package quorumbook.repl.grading.gradebook;

import de.siegmar.fastcsv.writer.CsvWriter;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.grading.format.CleanText;

/** What the import files of the sites share: UTF-8, commas, a decimal point, and an empty cell where there are no final points. */
final class SiteCsv {

    private static final int LONGEST_NAME = 200;
    private static final int MOST_NAMES = 12;

    private SiteCsv() {}

    static Path write(Path file, List<List<String>> rows) throws IOException {
        StringWriter text = new StringWriter();
        try (CsvWriter csv = CsvWriter.builder().build(text)) {
            rows.forEach(csv::writeRecord);
        }
        return AtomicFiles.write(file, text.toString());
    }

    /** These cells, and one for each column. */
    static <C> List<String> row(List<String> first, List<C> columns, Function<C, String> cell) {
        return Stream.concat(first.stream(), columns.stream().map(cell)).toList();
    }

    static String number(Optional<BigDecimal> points) {
        return points.map(BigDecimal::toPlainString).orElse("");
    }

    /** Students choose their names, and the file may be opened in a spreadsheet. */
    static String name(Entry entry) {
        String name = CleanText.line(entry.name(), LONGEST_NAME);
        return name.matches("[=+\\-@\uff1d\uff0b\uff0d\uff20].*") ? "'" + name : name;
    }

    /** Who is not in the file, and who has no points in it. */
    static List<String> notes(List<Entry> written, List<Entry> leftOut, List<String> exercises) {
        List<String> notes = new ArrayList<>();
        note(notes, "Not in the file, because no id for the site is known: ", leftOut);
        note(
                notes,
                "Open points are empty cells: ",
                written.stream()
                        .filter(entry -> entry.of(exercises).anyMatch(each -> each.isForAPerson()))
                        .toList());
        note(
                notes,
                "Without a submission the cells are empty, not 0: ",
                written.stream()
                        .filter(entry -> entry.absent().containsAll(exercises)
                                && entry.points(exercises).isPresent())
                        .toList());
        return notes;
    }

    static void note(List<String> notes, String beginning, List<Entry> entries) {
        if (!entries.isEmpty()) {
            String names = entries.stream().limit(MOST_NAMES).map(Entry::name).collect(Collectors.joining("; "));
            notes.add(beginning
                    + names
                    + (entries.size() > MOST_NAMES ? "; and " + (entries.size() - MOST_NAMES) + " more." : "."));
        }
    }
}
