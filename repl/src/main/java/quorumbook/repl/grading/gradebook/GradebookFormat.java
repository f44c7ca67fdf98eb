package quorumbook.repl.grading.gradebook;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.roster.Roster;

/** One file for the whole class that needs names and ids besides the results. */
public interface GradebookFormat {
    /** @param notes what the teacher should know before using the file */
    record Written(Path file, List<String> notes) {}

    /**
     * The exercises that a file can be about, in the course's order.
     *
     * @param assigned all that the class page shows
     * @param current those of {@code --exercise}, else the same. A site's file has only these, so that importing it leaves the
     *     grades of earlier weeks alone.
     */
    record Exercises(List<String> assigned, List<String> current) {}

    static List<GradebookFormat> all() {
        return List.of(new CanvasCsv(), new MoodleCsv(), new Spreadsheet());
    }

    /** As given on the command line. */
    String name();

    /** Why the file cannot be written for these students, and what to do. Asked before anything is judged. */
    Optional<String> refusal(Optional<Roster> roster, Collection<Identity> learners);

    Written write(Path folder, ClassGrades grades, Exercises exercises) throws IOException;
}
