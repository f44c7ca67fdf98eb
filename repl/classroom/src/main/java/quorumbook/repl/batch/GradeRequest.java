package quorumbook.repl.batch;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import quorumbook.repl.course.Book;
import quorumbook.repl.grading.format.Format;
import quorumbook.repl.grading.gradebook.GradebookFormat;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.term.Term;

/**
 * What the teacher has asked {@code grade} to do.
 *
 * @param oneEach whether each path is one learner's, also where it looks like a class
 * @param named the exercises to grade, in the order of the syllabus; empty for the whole course
 */
public record GradeRequest(
        Book book,
        List<Path> submissions,
        boolean oneEach,
        Path out,
        List<String> named,
        Term term,
        Optional<Roster> roster,
        Rubric rubric,
        Formats formats,
        Optional<Long> seed) {

    public record Formats(List<Format> results, List<GradebookFormat> gradebooks, boolean jplag) {
        public List<String> names() {
            List<String> names = new ArrayList<>();
            results.forEach(format -> names.add(format.name()));
            gradebooks.forEach(format -> names.add(format.name()));
            if (jplag) {
                names.add(JplagFolders.NAME);
            }
            return names;
        }
    }

    /** A mistake in the request or in a file that it names. The message says what to do. */
    public static final class InvalidException extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        public InvalidException(String message) {
            super(message);
        }

        InvalidException(IllegalArgumentException cause) {
            super(cause.getMessage(), cause);
        }
    }

    List<String> wanted() {
        return named.isEmpty() ? book.exerciseIds() : named;
    }
}
