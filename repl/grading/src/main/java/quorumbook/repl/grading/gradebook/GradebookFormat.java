package quorumbook.repl.grading.gradebook;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.rubric.Total;

/** One file for the whole class that needs names and ids besides the results. */
public interface GradebookFormat {
    /**
     * @param notes what holds for such a file every week
     * @param warnings what the teacher has to decide before importing it
     */
    record Written(Path file, List<String> notes, List<String> warnings) {}

    /**
     * The exercises that a file can be about, in the course's order.
     *
     * @param assigned all that the class page shows
     * @param current those of {@code --exercise}, else the same. A site's file has only these, so that importing it leaves the
     *     grades of earlier weeks alone.
     * @param assignments those of the term whose exercises are all graded
     */
    record Exercises(List<String> assigned, List<String> current, List<Total> assignments) {
        /** The assignments, or else the one sum that the class page shows. */
        public List<Total> totals() {
            return assignments.isEmpty() ? List.of(new Total("assigned", assigned)) : assignments;
        }

        /** A column for each current assignment. Without one, a column for each exercise, and their sum if there are several. */
        List<Total> siteColumns() {
            List<Total> columns = new ArrayList<>(assignments);
            columns.removeIf(each -> !current.containsAll(each.exercises()));
            boolean needsSum = columns.isEmpty() && current.size() > 1;
            for (String exercise : current) {
                if (columns.stream().noneMatch(each -> each.exercises().contains(exercise))) {
                    columns.add(new Total(exercise, List.of(exercise)));
                }
            }
            if (needsSum) {
                columns.add(new Total("Quorumbook total", current));
            }
            return columns;
        }
    }

    static List<GradebookFormat> all() {
        return List.of(new CanvasCsv(), new MoodleCsv(), new Spreadsheet());
    }

    /** As given on the command line. */
    String name();

    /** Why the file cannot be written for these students, and what to do. Asked before anything is judged. */
    Optional<String> refusal(Optional<Roster> roster, Collection<Identity> learners);

    /** Whether the file is imported into a course site, where students see it. */
    default boolean isForASite() {
        return true;
    }

    default Written write(Path folder, ClassGrades grades, Exercises exercises) throws IOException {
        return write(folder, "gradebook", grades, exercises);
    }

    /** @param name of the file, without its ending */
    Written write(Path folder, String name, ClassGrades grades, Exercises exercises) throws IOException;
}
