package quorumbook.repl.grading.gradebook;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.labs.text.Texts;
import quorumbook.repl.grading.facts.Fact;
import quorumbook.repl.grading.facts.Question;
import quorumbook.repl.grading.intake.Arrival;
import quorumbook.repl.grading.roster.Column;
import quorumbook.repl.grading.roster.MoodleRow;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.rubric.Adjustment;
import quorumbook.repl.grading.rubric.Score;
import quorumbook.repl.grading.rubric.Total;

/**
 * Fills in the grading worksheet of one Moodle assignment ({@code mod/assign/feedback/offline}). Moodle finds the columns by their headings
 * in the teacher's language, so the headings are copied from the original. The feedback column is left out, because it would overwrite
 * comments. Moodle silently skips a grade above its maximum, so points are scaled to that maximum.
 *
 * @param original the worksheet that Moodle wrote
 * @param unlistedStudents the students who are in no worksheet for these exercises
 * @param ourMaximum the sum of the exercises' maximum points in Quorumbook
 */
public record MoodleWorksheet(
        Roster original, List<Line> lines, List<Entry> unlistedStudents, Total total, BigDecimal ourMaximum) {
    /** @param isOverdue whether Moodle has no submission from this student, and the student's deadline has passed */
    public record Line(MoodleRow row, Entry entry, boolean isOverdue) {}

    public static Optional<String> refusal(Roster worksheet) {
        if (!worksheet.headings().keySet().containsAll(List.of(Column.GRADE, Column.GRADE_MODIFIED))) {
            return Optional.of(
                    "--format moodle needs the worksheet's columns 'Grade' and 'Last modified (grade)'. Download it again.");
        }
        return maximum(worksheet).isPresent()
                ? Optional.empty()
                : Optional.of(
                        "--format moodle needs a number in the worksheet's column 'Maximum grade'. Set the assignment's grade"
                                + " type to Point, and download the worksheet again.");
    }

    private static Optional<BigDecimal> maximum(Roster worksheet) {
        return worksheet.students().stream()
                .flatMap(student -> Roster.number(student.cell(Column.MAXIMUM_GRADE)).stream())
                .findFirst();
    }

    public GradebookFile file(String name, SiteGrades onSite) {
        List<Question> questions = new ArrayList<>();
        Set<String> exported = new HashSet<>();
        List<List<String>> rows = new ArrayList<>();
        rows.add(Stream.of(Column.ID, Column.NAME, Column.GRADE, Column.GRADE_MODIFIED)
                .map(column -> original.headings().getOrDefault(column, "Full name"))
                .toList());
        for (Line line : lines) {
            // Moodle leaves the grade of a student alone if the cell is empty.
            Optional<BigDecimal> grade = grade(line).filter(ours -> {
                Fact<Boolean> mayExport = line.row().isLocked()
                        ? Fact.of(true)
                        : onSite.mayExport(
                                total, line.entry(), line.row().cells().cell(Column.GRADE), ours);
                questions.addAll(mayExport.questions());
                return mayExport.is(true);
            });
            grade.ifPresent(any -> exported.add(line.entry().key()));
            rows.add(List.of(
                    line.row().cells().cell(Column.ID),
                    SiteCsv.name(line.entry()),
                    SiteCsv.number(grade),
                    gradeModifiedTime(line.row())));
        }
        List<String> notes = new ArrayList<>();
        BigDecimal moodleMaximum = maximum(original).orElseThrow();
        if (ourMaximum.compareTo(moodleMaximum) != 0) {
            notes.add(Message.of(
                    "The points are scaled from {0} to Moodle's maximum of {1}.",
                    Score.plain(ourMaximum), Score.plain(moodleMaximum)));
        }
        SiteCsv.noteOnLatePenalties(lines.stream().map(Line::entry).toList(), total.exercises())
                .ifPresent(notes::add);
        return new GradebookFile(name, SiteCsv.bytes(rows), notes, warnings(), questions, exported, List.of());
    }

    /** The grade to write. Moodle omits an empty grade from the course total, so overdue work gets a 0 unless Moodle has a grade. */
    private Optional<BigDecimal> grade(Line line) {
        BigDecimal moodleMaximum = line.row()
                .number(Column.MAXIMUM_GRADE)
                .or(() -> maximum(original))
                .orElseThrow();
        boolean getsZero = line.isOverdue()
                && line.row().number(Column.GRADE).isEmpty()
                && line.entry()
                        .resultsFor(total.exercises())
                        .allMatch(each -> each.result().nothingHandedIn() && !each.is(Adjustment.Flag.OVERRIDDEN));
        return line.entry()
                .pointsForCourseSite(total.exercises())
                .map(points -> Score.scaled(points, ourMaximum, moodleMaximum))
                .or(() -> Optional.of(BigDecimal.ZERO.setScale(2)).filter(any -> getsZero));
    }

    /** The time of the last grade. Moodle writes it in the teacher's language, but PHP's {@code strtotime} reads only English. */
    private static String gradeModifiedTime(MoodleRow row) {
        return row.gradedAt().equals(Arrival.UNKNOWN)
                ? row.cells().cell(Column.GRADE_MODIFIED)
                : row.gradedAt().time().replace('T', ' ');
    }

    /** Warns about the rows that Moodle will skip without an error. */
    private List<String> warnings() {
        List<String> locked = new ArrayList<>();

        List<String> undated = new ArrayList<>();
        for (Line line : lines) {
            MoodleRow row = line.row();
            String name = line.entry().name();
            Optional<BigDecimal> grade = grade(line);
            if (grade.isPresent() && row.isLocked()) {
                locked.add(Texts.of("{0} ({1})", name, Score.plain(grade.get())));
            }
            if (row.gradedAt().equals(Arrival.UNKNOWN)
                    && !gradeModifiedTime(row).matches("-?")) {
                undated.add(name);
            }
        }
        return Stream.of(
                        SiteCsv.messageWithNames(
                                "Moodle will skip these grades, because they are locked or overridden in its gradebook: {0}. Unlock them or enter them there.",
                                locked),
                        SiteCsv.messageWithNames(
                                "It has no row for {0}, whose points therefore do not reach Moodle. Run grade with a new worksheet of that assignment.",
                                unlistedStudents.stream()
                                        .filter(each -> each.pointsForCourseSite(total.exercises())
                                                .isPresent())
                                        .map(Entry::name)
                                        .toList()),
                        SiteCsv.messageWithNames(
                                "The time of the last grade is not understood, so Moodle may skip {0}. Let the upload update records that were modified more recently.",
                                undated))
                .flatMap(Optional::stream)
                .toList();
    }
}
