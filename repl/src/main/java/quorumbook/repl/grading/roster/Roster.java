package quorumbook.repl.grading.roster;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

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
}
