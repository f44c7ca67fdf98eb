package quorumbook.repl.classroom.protocol;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.history.Sentence;

/** The grades that the teacher has released to one learner. Sentences are sent with their templates, so a workbook can translate them. */
public record Feedback(List<GradedAssignment> assignments) implements Json.Translatable {
    public static final Sentence NOTHING_HANDED_IN = Sentence.of("Nothing was handed in.");

    /** The template of the note about a skipped check. Its arguments are the check's id and the reason. */
    public static final String SKIPPED = "{0} was skipped: {1}";

    public record GradedAssignment(String name, Instant due, Grade grade, List<GradedExercise> exercises) {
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
    }

    /** @param earned empty while the teacher has yet to decide the points */
    public record Grade(Optional<String> earned, String max) {}

    /**
     * A check that has failed.
     *
     * @param claim a headline that says what happened; earlier releases sent the check's claim here
     * @param expected empty for a wrong prediction
     */
    public record FailedCheck(String id, Sentence claim, Sentence expected, Sentence actual) {
        private FailedCheck withoutTexts() {
            Sentence none = Sentence.of("");
            return new FailedCheck(id, none, none, none);
        }
    }
}
