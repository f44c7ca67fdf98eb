package quorumbook.repl.grading.format;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.rubric.Total;

/**
 * Writes results in a file format that another program reads. The same results give the same files, in whatever order they are passed. Each
 * file is written atomically, and a later call replaces it.
 */
public interface Format {
    /** The format's name on the command line. */
    String name();

    /**
     * Writes the results into the folder, which is created if necessary.
     *
     * @param results at most one for each learner and exercise
     * @return the files that were written, all inside the folder
     */
    List<Path> write(Path folder, List<Scored> results) throws IOException;

    /** Writes the results and, if the format has a place for them, these totals. */
    default List<Path> write(Path folder, List<Scored> results, List<Total> totals) throws IOException {
        return write(folder, results);
    }
}
