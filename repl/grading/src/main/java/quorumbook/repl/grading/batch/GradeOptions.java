package quorumbook.repl.grading.batch;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.grading.term.Term;

/** The options of the {@code grade} command. With {@code --web}, they are read again when a file that they name has changed. */
public interface GradeOptions {
    /** @throws IllegalArgumentException for a mistake in a file */
    GradeRequest request(CourseContent content);

    /** The paths of the term's file of due dates, the rubric, the roster and Moodle's worksheets, for those that this run uses. */
    List<Path> files(Term term);

    /**
     * Checks the options against the run's submissions, and returns remarks for the teacher.
     *
     * @throws IllegalArgumentException if the options do not fit the submissions
     */
    List<String> check(GradeRun run) throws IOException;
}
