package quorumbook.repl.grading.roster;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import quorumbook.repl.grading.intake.Arrival;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.intake.Revision;

/**
 * The students of a course, in the order of the file.
 *
 * @param headings as the file spells them
 */
public record Roster(List<Student> students, Map<Column, String> headings) {
    public Roster {
        students = List.copyOf(students);
        headings = Map.copyOf(headings);
    }

    /** @throws IllegalArgumentException if the file is no roster; the message names it and says what to do */
    public static Roster read(Path file) {
        return RosterFile.read(file);
    }

    /** Whether it has the three columns that Moodle's "Upload grading worksheet" requires. */
    public boolean isMoodleWorksheet() {
        return headings.keySet().containsAll(List.of(Column.ID, Column.GRADE, Column.GRADE_MODIFIED));
    }

    /** The same submission, with the times that Moodle's grading worksheet gives for its uploads. */
    public Intake dated(Intake intake) {
        return intake.with(
                intake.identity(),
                intake.revisions().stream()
                        .map(each -> each.participant().isEmpty()
                                ? each
                                : new Revision(
                                        each.exercise(), each.text(), arrival(each.participant()), each.participant()))
                        .toList());
    }

    private Arrival arrival(String participant) {
        return students.stream()
                .filter(student -> student.participant().equals(participant))
                .map(student -> student.cell(Column.SUBMISSION_MODIFIED).replaceAll("\\p{Zs}+", " "))
                .flatMap(text -> Stream.of(
                        Arrival.parse(text, "EEEE, [d MMMM][MMMM d,] uuuu, h:mm a", Locale.US),
                        Arrival.parse(text, "EEEE, d. MMMM uuuu, H:mm", Locale.GERMAN)))
                .filter(arrival -> !arrival.equals(Arrival.UNKNOWN))
                .findFirst()
                .orElse(Arrival.UNKNOWN);
    }
}
