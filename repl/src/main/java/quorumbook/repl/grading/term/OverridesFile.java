package quorumbook.repl.grading.term;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.repl.file.SavedText;
import quorumbook.repl.file.Sha256;
import quorumbook.repl.grading.roster.People;
import quorumbook.repl.grading.roster.Person;
import quorumbook.repl.grading.roster.Table;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.rubric.Score;

/** Reads the teacher's {@code overrides.csv}, as an editor or a spreadsheet has saved it. */
final class OverridesFile {
    static final List<String> HEADER = List.of("student", "exercise", "points", "comment");
    private static final int LONGEST_COMMENT = 2_000;

    private final Path file;
    private final People people;
    private final Collection<String> known;
    private final Rubric rubric;

    /** @param points empty if the line only comments */
    record Line(
            Person person, String student, String exercise, Optional<BigDecimal> points, String comment, String where) {
        /** The same after the rows were sorted, or a spreadsheet has reformatted the numbers. */
        String digest() {
            return Sha256.of(String.join(
                    "\n",
                    student.replaceFirst("^0+", ""),
                    exercise,
                    points.map(Score::plain).orElse(""),
                    comment));
        }
    }

    OverridesFile(Path file, People people, Collection<String> known, Rubric rubric) {
        this.file = file;
        this.people = people;
        this.known = known;
        this.rubric = rubric;
    }

    List<Line> read() {
        String text = text();
        if (text.isBlank()) {
            return List.of();
        }
        Table table = Table.of(text);
        List<String> header = table.header().stream()
                .map(each -> each.toLowerCase(Locale.ROOT))
                .toList();
        if (!header.containsAll(HEADER)) {
            throw refused(
                    file + ":1",
                    "the header is incomplete. Write " + String.join(",", HEADER) + " into the first line.");
        }
        return table.rows().stream().map(row -> line(row, header)).toList();
    }

    private String text() {
        try {
            return Files.exists(file) ? SavedText.read(file) : "";
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "Cannot read %s (%s). Save it as CSV.".formatted(file, e.getMessage()), e);
        }
    }

    private Line line(Table.Row row, List<String> header) {
        String where = file + ":" + row.line();
        if (row.cells().stream().skip(header.size()).anyMatch(cell -> !cell.isEmpty())) {
            throw refused(
                    where,
                    "the line has more cells than the header. Put a cell that has a comma into \"quotation marks\".");
        }
        String student = row.cell(header.indexOf("student"));
        Person person = people.find(student, where)
                .orElseThrow(() -> new IllegalArgumentException(People.unknown(student, where)));
        String exercise = ExerciseName.resolve(row.cell(header.indexOf("exercise")), known, where);
        Optional<BigDecimal> points = Optional.of(row.cell(header.indexOf("points")))
                .filter(cell -> !cell.isEmpty())
                .map(cell -> points(cell, exercise, where));
        return new Line(person, student, exercise, points, comment(row.cell(header.indexOf("comment")), where), where);
    }

    private BigDecimal points(String cell, String exercise, String where) {
        BigDecimal max = rubric.max(exercise);
        return Optional.of(cell.replace(',', '.'))
                .filter(text -> text.matches("\\d{1,9}(\\.\\d{1,2})?"))
                .map(BigDecimal::new)
                .filter(number -> number.compareTo(max) <= 0)
                .orElseThrow(() -> refused(
                        where,
                        "'%s' cannot be the points of %s. Write a number from 0 to %s with at most two decimals."
                                .formatted(cell, exercise, Score.plain(max))));
    }

    private String comment(String cell, String where) {
        // An unclosed quotation mark would show the following students' lines to this one.
        if (cell.lines().skip(1).anyMatch(this::looksLikeARow)) {
            throw refused(where, "the comment runs on into the next student's line. Add the missing quotation mark.");
        }
        if (cell.matches("\\d{1,2}")) {
            throw refused(where, "the comment is a number. Write the points with a decimal point, as in 7.5.");
        }
        if (cell.length() > LONGEST_COMMENT) {
            throw refused(where, "the comment has more than %d characters. Shorten it.".formatted(LONGEST_COMMENT));
        }
        return cell.replaceAll("\\s+", " ");
    }

    private boolean looksLikeARow(String line) {
        String[] cells = line.toLowerCase(Locale.ROOT).split("[ \"]*[,;\t][ \"]*", -1);
        return cells.length > 2
                && Stream.of(cells).anyMatch(cell -> known.stream().anyMatch(id -> ("/" + id).endsWith("/" + cell)));
    }

    private static IllegalArgumentException refused(String where, String why) {
        return new IllegalArgumentException(where + ": " + why);
    }
}
