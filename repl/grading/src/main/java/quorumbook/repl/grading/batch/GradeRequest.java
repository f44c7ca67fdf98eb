package quorumbook.repl.grading.batch;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.grading.format.Format;
import quorumbook.repl.grading.gradebook.GradebookFormat;
import quorumbook.repl.grading.intake.GradescopeMetadata;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.grading.term.Term;

/**
 * The parsed options of one {@code grade} command.
 *
 * @param worksheets Moodle's grading worksheets
 * @param withdrawnImports the numbers of the imports to withdraw
 * @param isOneSubmissionPerPath whether each path is one learner's submission, even if it looks like the submissions of a whole class
 * @param namedExercises the exercises to grade, in the order of the syllabus; empty for the whole course
 * @param roster the teacher's own roster, as opposed to a worksheet
 * @param asOf the time that was used to choose the exercises from the term's assignments; empty if the teacher has named the exercises
 * @param acceptsChanges whether the teacher accepts that marks, extensions or options of the last run are missing
 */
public record GradeRequest(
        CourseContent content,
        List<Path> submissions,
        List<Path> worksheets,
        List<Integer> withdrawnImports,
        boolean isOneSubmissionPerPath,
        Path out,
        List<String> namedExercises,
        Term term,
        Optional<Roster> roster,
        Rubric rubric,
        Formats formats,
        Optional<Long> seed,
        Optional<Instant> asOf,
        boolean acceptsChanges) {

    public record Formats(List<Format> results, List<GradebookFormat> gradebooks, boolean jplag) {
        List<String> names() {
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

    /** It is not clear which assignment a download or worksheet belongs to, so the teacher has to name it. */
    public static final class UnclearException extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        private final transient Map<List<Path>, Assignment> runs;

        UnclearException(String message, Map<List<Path>, Assignment> runs) {
            super(message);
            this.runs = runs;
        }

        /** The {@code grade} commands to suggest instead: the submission paths of each command, with their likely assignment. */
        public Map<List<Path>, Assignment> runs() {
            return runs;
        }
    }

    /** The term's assignments that have an exercise to grade. */
    List<Assignment> assignments() {
        return term.findByExercise(wantedExercises());
    }

    /** Whether this is one learner's submission, as an autograder grades it. */
    boolean isOneSubmission() {
        return isOneSubmissionPerPath && submissions.size() == 1;
    }

    /** Present when Gradescope's autograder runs this command. */
    Optional<GradescopeMetadata> gradescope() throws IOException {
        return isOneSubmission() ? GradescopeMetadata.in(out.resolve("gradescope")) : Optional.empty();
    }

    boolean isNamedByTeacher() {
        return asOf.isEmpty();
    }

    Instant now() {
        return asOf.orElseGet(Instant::now);
    }

    /** An assignment that the teacher has named counts as due, except for a learner whose own due time is later. */
    boolean isDue(Assignment assignment, ZonedDateTime learnerDue) {
        boolean isNamed = isNamedByTeacher() && !Collections.disjoint(assignment.exercises(), wantedExercises());
        return learnerDue.toInstant().isBefore(now()) || (isNamed && learnerDue.isEqual(assignment.due()));
    }

    List<String> wantedExercises() {
        return namedExercises.isEmpty() ? content.exerciseIds() : namedExercises;
    }
}
