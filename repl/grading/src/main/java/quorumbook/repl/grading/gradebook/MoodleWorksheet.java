package quorumbook.repl.grading.gradebook;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.repl.grading.gradebook.GradebookFormat.Written;
import quorumbook.repl.grading.intake.Arrival;
import quorumbook.repl.grading.roster.Column;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.roster.Student;
import quorumbook.repl.grading.rubric.Score;

/**
 * The grading worksheet of one Moodle assignment ({@code mod/assign/feedback/offline}). Moodle finds its three columns by their
 * headings in the teacher's language, so these are copied from the roster. The feedback column is left out, because it would overwrite
 * comments. A grade above the maximum is skipped without an error, so points are scaled to it.
 */
final class MoodleWorksheet {
    private MoodleWorksheet() {}

    static Optional<String> refusal(Roster roster) {
        return maximum(roster).isPresent()
                ? Optional.empty()
                : Optional.of(
                        "--format moodle needs a number in the worksheet's column 'Maximum grade'. Set the assignment's grade"
                                + " type to Point, and download the worksheet again.");
    }

    private static Optional<BigDecimal> maximum(Roster roster) {
        return roster.students().stream()
                .map(student -> student.cell(Column.MAXIMUM_GRADE).replace(',', '.'))
                .filter(cell -> cell.matches("\\d+(\\.\\d+)?"))
                .map(BigDecimal::new)
                .findFirst();
    }

    static Written write(Path folder, ClassGrades grades, List<String> exercises) throws IOException {
        Roster roster = grades.roster().orElseThrow();
        BigDecimal ours = grades.max(exercises);
        BigDecimal theirs = maximum(roster).orElseThrow();
        List<Entry> students = grades.entries().stream()
                .filter(entry -> !grades.isUnmatched(entry))
                .toList();
        List<List<String>> rows = new ArrayList<>();
        rows.add(Stream.of(Column.ID, Column.NAME, Column.GRADE, Column.GRADE_MODIFIED)
                .map(column -> roster.headings().getOrDefault(column, "Full name"))
                .toList());
        for (Entry entry : students) {
            Student student = entry.student().orElseThrow();
            String grade =
                    SiteCsv.number(entry.pointsForASite(exercises).map(points -> Score.scaled(points, ours, theirs)));
            rows.add(List.of(student.cell(Column.ID), SiteCsv.name(entry), grade, modified(student)));
        }
        List<String> notes = new ArrayList<>();
        String scaled = ours.compareTo(theirs) == 0
                ? ""
                : ", scaled from " + ours + " to the assignment's maximum of " + theirs;
        notes.add("The grade is the points of " + String.join(" + ", exercises) + scaled + ".");
        notes.addAll(SiteCsv.notes(
                students, grades.entries().stream().filter(grades::isUnmatched).toList(), exercises));
        notes.addAll(skipped(students, exercises));
        return new Written(SiteCsv.write(folder.resolve("worksheet.csv"), rows), notes);
    }

    /** Moodle writes this time in the teacher's language, but reads it with PHP's {@code strtotime}, which knows only English. */
    private static String modified(Student student) {
        Arrival time = student.time(Column.GRADE_MODIFIED);
        return time.equals(Arrival.UNKNOWN)
                ? student.cell(Column.GRADE_MODIFIED)
                : time.time().replace('T', ' ');
    }

    /** The cases in which the upload skips a student without an error. */
    private static List<String> skipped(List<Entry> students, List<String> exercises) {
        List<String> notes = new ArrayList<>();
        notes.add(
                "Upload the worksheet first, and moodle-feedback.zip after it. The zip marks each student as changed, and Moodle then skips their grade.");
        SiteCsv.note(
                notes,
                "Some versions of Moodle skip a grade of 0. Check these students after the upload: ",
                students.stream()
                        .filter(entry -> entry.pointsForASite(exercises)
                                .filter(points -> points.signum() == 0)
                                .isPresent())
                        .toList());
        SiteCsv.note(
                notes,
                "The time of the last grade is not understood. Let the upload update records that were modified more recently, or it may skip: ",
                students.stream()
                        .filter(entry -> entry.student()
                                .filter(each -> each.time(Column.GRADE_MODIFIED).equals(Arrival.UNKNOWN)
                                        && !each.cell(Column.GRADE_MODIFIED).matches("-?"))
                                .isPresent())
                        .toList());
        return notes;
    }
}
