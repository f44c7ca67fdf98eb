package quorumbook.repl.grading.gradebook;

import de.siegmar.fastcsv.writer.CsvWriter;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.labs.kit.Message;
import quorumbook.labs.text.Texts;
import quorumbook.repl.grading.format.CleanText;
import quorumbook.repl.grading.rubric.Adjustment;
import quorumbook.repl.grading.rubric.Score;

/** Shared code for the CSV files that Canvas and Moodle import: UTF-8, commas, a decimal point, and empty cells for undecided points. */
final class SiteCsv {

    private static final int LONGEST_NAME = 200;
    private static final int MAX_NAMES = 12;

    private SiteCsv() {}

    static Path write(Path file, List<List<String>> rows) throws IOException {
        StringWriter text = new StringWriter();
        try (CsvWriter csv = CsvWriter.builder().build(text)) {
            rows.forEach(csv::writeRecord);
        }
        return AtomicFiles.write(file, text.toString());
    }

    /** A row of the leading cells, followed by one cell for each column. */
    static <C> List<String> row(List<String> first, List<C> columns, Function<C, String> cell) {
        return Stream.concat(first.stream(), columns.stream().map(cell)).toList();
    }

    static String number(Optional<BigDecimal> points) {
        return points.map(BigDecimal::toPlainString).orElse("");
    }

    /** Escapes a name that a spreadsheet would evaluate as a formula, because students choose their own names. */
    static String name(Entry entry) {
        String name = CleanText.line(entry.name(), LONGEST_NAME);
        return name.matches("[=+\\-@\uff1d\uff0b\uff0d\uff20].*") ? "'" + name : name;
    }

    /**
     * @param namesWithoutId the learners who have points but no id
     * @param namesWithEmptyCell the learners whose row has points in only some columns
     */
    static List<String> warnings(List<String> namesWithoutId, List<String> namesWithEmptyCell) {
        return Stream.of(
                        messageWithNames(
                                "These learners are not in the file, because they are not on the roster or have no id for the site: {0}.",
                                namesWithoutId),
                        messageWithNames(
                                "An empty cell erases a grade or an \"excused\" on the site, and these students have one: {0}. To avoid that, import one assignment at a time.",
                                namesWithEmptyCell))
                .flatMap(Optional::stream)
                .toList();
    }

    /**
     * Lists the students without an upload. They get no 0 in the file, because the download may be partial and an import cannot be undone.
     */
    static Optional<String> noteOnMissingUploads(List<Entry> entries, List<String> exercises) {
        return messageWithNames(
                "Students without an upload have no row. Enter their 0 on the site: {0}.",
                entries.stream()
                        .filter(entry -> entry.absentExercises().containsAll(exercises)
                                && entry.points(exercises).isPresent())
                        .filter(entry -> entry.resultsFor(exercises)
                                .allMatch(each -> each.result().nothingHandedIn()))
                        .map(Entry::name)
                        .toList());
    }

    static Optional<String> noteOnLatePenalties(List<Entry> entries, List<String> exercises) {
        return entries.stream()
                .flatMap(entry -> entry.resultsFor(exercises))
                .filter(each -> each.is(Adjustment.Flag.LATE) && !each.is(Adjustment.Flag.OVERRIDDEN))
                .filter(each ->
                        !each.points().beforeLateRule().equals(each.points().checks()))
                .findFirst()
                .map(any -> Message.of("The points include late penalties, so the site must not deduct again."));
    }

    /**
     * Describes a grade that the file would replace. A 0 on the site is ignored, as it is usually from an earlier import for missing work.
     */
    static Optional<String> describeReplacedGrade(String name, Optional<BigDecimal> onSite, BigDecimal inFile) {
        return onSite.filter(each -> each.signum() > 0 && each.compareTo(inFile) != 0)
                .map(each -> Message.of(
                        "{0} ({1} on the site, {2} in this file)", name, Score.plain(each), Score.plain(inFile)));
    }

    static Optional<String> warningOnReplacedGrades(List<String> replaced) {
        return messageWithNames(
                "It replaces grades that the site has: {0}. To keep one, give it as a mark with --web.", replaced);
    }

    /** Fills the template with the list of names, shortened if it is long. Empty if there are no names. */
    static Optional<String> messageWithNames(String template, List<String> names) {
        String listedNames = names.stream().limit(MAX_NAMES).collect(Texts.joining("; "));
        String namesText = names.size() > MAX_NAMES
                ? Message.of("{0} and {1} more", listedNames, names.size() - MAX_NAMES)
                : listedNames;
        return Optional.of(template).filter(any -> !names.isEmpty()).map(any -> Message.of(template, namesText));
    }
}
