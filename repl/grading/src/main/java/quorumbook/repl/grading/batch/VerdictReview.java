package quorumbook.repl.grading.batch;

import java.util.Optional;
import quorumbook.labs.Lab;
import quorumbook.labs.history.Sentence;
import quorumbook.labs.kit.Drill;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.grading.report.SubmissionMark;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.run.BareProgram;
import quorumbook.repl.grading.run.Disagreement;

/**
 * A reason to believe that the grader's result differs from the result that the learner saw at the prompt.
 *
 * @param remark the explanation for the teacher
 * @param note the explanation for the learner
 */
record VerdictReview(String exercise, SubmissionMark mark, String remark, Sentence note) {
    static Optional<VerdictReview> ofDisagreement(AttemptResult result, String text) {
        return Disagreement.of(text, result).map(kind -> {
            String template = switch (kind) {
                case LOST_PASS ->
                    "{0}: the work of {1} says that it passed /check at the prompt, and it fails here. Does the verdict stand? If the work is right, give it a mark.";
                case WORSE ->
                    "{0}: the work of {1} says that some checks passed at the prompt, and they fail here. Look at their page before you release the grades.";
                case BETTER ->
                    "{0}: the work of {1} says that some checks failed at the prompt, and they pass here. The result of the grader counts.";
            };
            return new VerdictReview(
                    result.exercise(),
                    kind == Disagreement.LOST_PASS ? SubmissionMark.LOST_PASS : SubmissionMark.OTHER_VERDICT,
                    Message.of(template, result.exercise(), result.learner()),
                    Sentence.of(kind.note()));
        });
    }

    /**
     * Reports a failed submission that lacks the line with its seed, if the exercise needs that seed. Work that passes with other values
     * has lost nothing. Skips a program not written by /submit, which has its own note.
     */
    static Optional<VerdictReview> ofMissingSeed(AttemptResult result, String text, CourseContent content) {
        LessonId exercise = LessonId.of(result.exercise());
        Lab lab = content.lab(exercise).orElseThrow();
        boolean needsSeed = lab.isForOneDraw()
                && (lab instanceof Drill || !lab.given(0).values().isEmpty());
        if (!needsSeed
                || !result.failsOrdinaryCheck()
                || Submission.answeredSeed(lab, text).isPresent()
                || BareProgram.of(content, exercise, text).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(new VerdictReview(
                result.exercise(),
                SubmissionMark.NO_DRAW,
                Message.of(
                        "{0}: the work of {1} lacks the first line that /submit writes, and was judged with other names and values than they saw. Ask for the whole file, which may earn more.",
                        exercise, result.learner()),
                Sentence.of(
                        "The file lacks its first line, \"{0}\". So it was judged with other names and values than you saw. Hand in the file as /submit writes it.",
                        "// " + exercise + ", answered for draw NUMBER")));
    }
}
