package quorumbook.repl.batch;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.grading.term.Term;

/** The options of {@code grade}, which {@code --web} reads again when a file that they name has changed. */
public interface GradeOptions {
    /** @throws IllegalArgumentException for a mistake in a file */
    GradeRequest request(CourseContent content);

    /** The term's file, the rubric, the roster and the worksheets, where the options name them. */
    List<Path> files(Term term);

    /**
     * Returns the remarks on the options.
     *
     * @throws IllegalArgumentException if they do not fit these submissions
     */
    List<String> check(GradeRun run) throws IOException;
}
