package quorumbook.repl.classroom.protocol;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.history.Sentence;

/** The grades that the teacher has released to one learner. Sentences are sent with their templates, so a workbook can translate them. */
public record Feedback(List<GradedAssignment> assignments) implements Json.Translatable {
    public static final Sentence NOTHING_HANDED_IN = Sentence.of("Nothing was handed in.");

    /** The template of the note about missing work that could still arrive in time. Its argument is the learner's due time. */
    public static final String NOT_DUE =
            "Nothing was handed in when these grades were released, and it was not due before {0}.";

    /** The template of the note about a skipped check. Its arguments are the check's id and the reason. */
    public static final String SKIPPED = "{0} was skipped: {1}";

    public record GradedAssignment(String name, Instant due, Grade grade, List<GradedExercise> exercises) {
        /** The assignment has a total only if each exercise has points. */
        public static GradedAssignment of(String name, Instant due, List<GradedExercise> exercises) {
            List<Grade> grades = exercises.stream().map(GradedExercise::grade).toList();
            Optional<String> earned =
                    grades.stream().allMatch(each -> each.earned().isPresent())
                            ? Optional.of(sum(grades.stream().flatMap(each -> each.earned().stream())))
                            : Optional.empty();
            return new GradedAssignment(
                    name, due, new Grade(earned, sum(grades.stream().map(Grade::max))), exercises);
        }

        private static String sum(Stream<String> points) {
            return points.map(BigDecimal::new)
                    .reduce(BigDecimal.ZERO, BigDecimal::add)
                    .stripTrailingZeros()
                    .toPlainString();
        }

        /** A copy without the data that comes from grading receipts: the failing cases, and the texts of failed and skipped checks. */
        public GradedAssignment withoutDetails() {
            return new GradedAssignment(
                    name,
                    due,
                    grade,
                    exercises.stream()
                            .map(each -> new GradedExercise(
                                    each.id,
                                    each.grade,
                                    each.notes.stream()
                                            .filter(note -> !note.template().equals(SKIPPED))
                                            .toList(),
                                    each.comment,
                                    each.failed.stream()
                                            .map(FailedCheck::withoutTexts)
                                            .toList()))
                            .toList());
        }
    }

    /** @param comment the teacher's own words; may be empty */
    public record GradedExercise(
            String id,
            Grade grade,
            List<Sentence> notes,
            String comment,
            List<FailedCheck> failed,
            Optional<FailingCase> failingCase) {
        public GradedExercise(String id, Grade grade, List<Sentence> notes, String comment, List<FailedCheck> failed) {
            this(id, grade, notes, comment, failed, Optional.empty());
        }

        public boolean wasNotDue() {
            return notes.stream().anyMatch(note -> note.template().equals(NOT_DUE));
        }
    }

    /** @param earned empty while the teacher has yet to decide the points, or the work is not due */
    public record Grade(Optional<String> earned, String max) {}

    /**
     * A check that has failed.
     *
     * @param claim a headline that says what happened; in a file that an earlier release wrote, the check's claim
     * @param expected empty for a wrong prediction
     */
    public record FailedCheck(String id, Sentence claim, Sentence expected, Sentence actual) {
        private FailedCheck withoutTexts() {
            Sentence none = Sentence.of("");
            return new FailedCheck(id, none, none, none);
        }
    }
}
