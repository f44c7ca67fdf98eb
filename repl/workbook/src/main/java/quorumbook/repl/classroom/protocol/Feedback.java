package quorumbook.repl.classroom.protocol;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.history.Sentence;

/** One learner's released grades. Sentences travel with their templates, so that a workbook can translate them. */
public record Feedback(List<GradedAssignment> assignments) implements Json.Translatable {
    public static final Sentence NOTHING_HANDED_IN = Sentence.of("Nothing was handed in.");

    /** The template of a note with the id of a check and the reason. */
    public static final String SKIPPED = "{0} was skipped: {1}";

    public record GradedAssignment(String name, Instant due, Grade grade, List<GradedExercise> exercises) {
        /** Leaves out what needs the receipts: the failing cases, and the texts of the failed and skipped checks. */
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

    /** @param earned empty while the points are open */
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
