package quorumbook.repl.grading.gradebook;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.labs.text.Texts;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.roster.Column;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.roster.Student;
import quorumbook.repl.grading.rubric.Score;
import quorumbook.repl.grading.rubric.Total;

/**
 * Writes the file for Canvas's gradebook import ({@code lib/gradebook_importer.rb}), which requires these first columns in this order.
 * Canvas finds a student by ID, else by SIS id, else by login, and otherwise takes the first student of that name. So every row must have
 * an id.
 */
final class CanvasCsv implements GradebookFormat {
    private static final List<String> STUDENT = List.of("Student", "ID", "SIS User ID", "SIS Login ID", "Section");
    private static final String EXCUSED = "EX";
    private static final String POINTS = "Points Possible";

    /**
     * A points column of the file. Canvas uses the file's "Points Possible" only for an assignment that the import creates.
     *
     * @param ourMaximum the maximum points in Quorumbook, which are scaled to {@code maximum}
     * @param existingHeading the heading, with the id, of the matching assignment in the gradebook that was exported from Canvas
     */
    private record PointsColumn(
            Total total, BigDecimal ourMaximum, Optional<String> existingHeading, BigDecimal maximum) {
        static PointsColumn of(Total total, ClassGrades grades) {
            BigDecimal ourMaximum = grades.max(total.exercises());
            List<String> matchingHeadings = Stream.of(total.name(), total.name().replaceFirst(".*/", ""))
                    .flatMap(title -> grades.roster().map(each -> each.canvasAssignments(title)).stream())
                    .filter(headings -> !headings.isEmpty())
                    .findFirst()
                    .orElse(List.of());
            // An assignment of 0 points is for extra credit, so the points cannot be scaled to its maximum.
            Optional<BigDecimal> canvasMaximum = grades.roster()
                    .filter(any -> matchingHeadings.size() == 1)
                    .map(each -> each.pointsPossible().get(matchingHeadings.get(0)))
                    .filter(points -> points.signum() > 0);
            return new PointsColumn(
                    total,
                    ourMaximum,
                    canvasMaximum.map(any -> matchingHeadings.get(0)),
                    canvasMaximum.orElse(ourMaximum));
        }

        String heading() {
            return existingHeading.orElse(total.name());
        }

        Optional<BigDecimal> points(Entry entry) {
            return entry.pointsForCourseSite(total.exercises())
                    .map(points -> Score.scaled(points, ourMaximum, maximum));
        }

        /** The student's cell in Canvas's export. */
        String valueInCanvas(Entry entry, ClassGrades grades) {
            return grades.roster()
                    .flatMap(roster ->
                            entry.student().map(student -> roster.grades().get(student.line())))
                    .flatMap(cells -> existingHeading.map(cells::get))
                    .orElse("");
        }

        /**
         * The cell to write. It repeats Canvas's value if there are no points or the student is excused, because an empty cell would erase
         * that value, and a number would cancel "excused".
         */
        String cell(Entry entry, ClassGrades grades) {
            String valueInCanvas = valueInCanvas(entry, grades);
            return points(entry).isEmpty() || valueInCanvas.equalsIgnoreCase(EXCUSED)
                    ? valueInCanvas
                    : SiteCsv.number(points(entry));
        }
    }

    @Override
    public String name() {
        return "canvas";
    }

    @Override
    public Optional<String> refusal(Optional<Roster> roster, Collection<Identity> learners) {
        boolean hasIds = learners.stream().anyMatch(learner -> learner.site() == Identity.Site.CANVAS)
                || roster.stream()
                        .flatMap(each -> each.students().stream())
                        .anyMatch(student -> !(student.canvasId() + student.number() + login(student)).isEmpty());
        return hasIds
                ? Optional.empty()
                : Optional.of(
                        "--format canvas needs the students' ids. Grade Canvas's download of submissions, or give Canvas's"
                                + " gradebook export with --roster FILE.");
    }

    @Override
    public WrittenFile write(Path folder, String file, ClassGrades grades, Exercises exercises) throws IOException {
        List<PointsColumn> columns = exercises.siteColumns().stream()
                .map(each -> PointsColumn.of(each, grades))
                .toList();
        List<List<String>> rows = new ArrayList<>();
        rows.add(SiteCsv.row(STUDENT, columns, PointsColumn::heading));
        rows.add(SiteCsv.row(
                List.of(POINTS, "", "", "", ""), columns, each -> each.maximum().toPlainString()));
        List<Entry> writtenEntries = new ArrayList<>();
        List<String> omittedNames = new ArrayList<>();
        for (Entry entry : grades.entries()) {
            // Canvas does not change the grades of a student who has no row.
            if (columns.stream().allMatch(each -> each.points(entry).isEmpty())) {
                continue;
            }
            String number = entry.student().map(Student::number).orElse("");
            String login = entry.student().map(CanvasCsv::login).orElse("");
            // A learner who is not matched to the roster could be a student who already has a row, and Canvas would
            // overwrite the earlier row.
            if (grades.isUnmatched(entry) || (entry.canvasId() + number + login).isEmpty()) {
                omittedNames.add(entry.name());
                continue;
            }
            writtenEntries.add(entry);
            // Canvas treats any row with "Points Possible" in its first cell as the row of maximum points, even if it
            // is a student's name.
            String name = SiteCsv.name(entry).replace(POINTS, "points possible");
            String section =
                    entry.student().map(student -> student.cell(Column.SECTION)).orElse("");
            rows.add(SiteCsv.row(
                    List.of(name, entry.canvasId(), number, login, section),
                    columns,
                    each -> each.cell(entry, grades)));
        }
        List<String> notes = new ArrayList<>(notesOnMaximums(columns));
        SiteCsv.noteOnLatePenalties(writtenEntries, exercises.current()).ifPresent(notes::add);
        SiteCsv.noteOnMissingUploads(grades.entries(), exercises.current()).ifPresent(notes::add);
        return new WrittenFile(
                SiteCsv.write(folder.resolve(file + ".csv"), rows),
                notes,
                warnings(writtenEntries, omittedNames, columns, grades));
    }

    private static List<String> warnings(
            List<Entry> writtenEntries, List<String> omittedNames, List<PointsColumn> columns, ClassGrades grades) {
        Set<String> namesWithEmptyCell = new LinkedHashSet<>();
        List<String> repeatedGrades = new ArrayList<>();
        List<String> replacedGrades = new ArrayList<>();
        for (Entry entry : writtenEntries) {
            for (PointsColumn column : columns) {
                String cell = column.cell(entry, grades);
                Optional<BigDecimal> points = column.points(entry);
                if (cell.isEmpty()) {
                    namesWithEmptyCell.add(entry.name());
                } else if (points.isEmpty() || cell.equalsIgnoreCase(EXCUSED)) {
                    repeatedGrades.add(Texts.of("{0} ({1})", entry.name(), cell));
                } else {
                    SiteCsv.describeReplacedGrade(
                                    entry.name(), Roster.number(column.valueInCanvas(entry, grades)), points.get())
                            .ifPresent(replacedGrades::add);
                }
            }
        }
        List<String> warnings = new ArrayList<>(SiteCsv.warnings(omittedNames, List.copyOf(namesWithEmptyCell)));
        SiteCsv.warningOnReplacedGrades(replacedGrades).ifPresent(warnings::add);
        SiteCsv.messageWithNames(
                        "It repeats what the roster has for {0}. If that has changed in Canvas, give a new export as --roster.",
                        repeatedGrades)
                .ifPresent(warnings::add);
        return warnings;
    }

    private static List<String> notesOnMaximums(List<PointsColumn> columns) {
        List<String> notes = new ArrayList<>();
        columns.stream()
                .filter(each -> each.ourMaximum().compareTo(each.maximum()) != 0)
                .forEach(each -> notes.add(Message.of(
                        "The points are scaled from {0} to the {1} of '{2}' in Canvas.",
                        Score.plain(each.ourMaximum()), Score.plain(each.maximum()), each.heading())));
        List<String> columnsNotInCanvas = columns.stream()
                .filter(each -> each.existingHeading().isEmpty())
                .map(each -> each.heading() + " " + Score.plain(each.ourMaximum()))
                .toList();
        if (!columnsNotInCanvas.isEmpty()) {
            notes.add(
                    Message.of("An assignment that exists in Canvas must have our maximum: {0}.", columnsNotInCanvas));
        }
        return notes;
    }

    private static String login(Student student) {
        return student.login().isEmpty() ? student.email() : student.login();
    }
}
