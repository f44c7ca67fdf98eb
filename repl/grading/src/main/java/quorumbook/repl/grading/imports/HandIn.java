package quorumbook.repl.grading.imports;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import quorumbook.repl.grading.intake.Arrival;
import quorumbook.repl.grading.intake.Identity;

/**
 * One version of one learner's answer, or the reason why an import has no answer.
 *
 * @param textSha256 the SHA-256 of the answer's text; empty if there is a problem
 * @param upload the upload that contained the answer, which the members of a group share
 */
public record HandIn(
        String learner,
        String exercise,
        String textSha256,
        Optional<Problem> problem,
        Arrival arrival,
        Submitted upload,
        Import source) {
    public boolean hasText() {
        return problem.isEmpty();
    }

    public boolean isUndated() {
        return arrival.equals(Arrival.UNKNOWN);
    }

    /** The learner key under which this hand-in's verdict is stored. */
    public String receiptKey() {
        return upload.receiptKey();
    }

    List<String> learnerAndExercise() {
        return List.of(learner, exercise);
    }

    HandIn with(Problem newProblem) {
        return new HandIn(learner, exercise, "", Optional.of(newProblem), arrival, upload, source);
    }

    /**
     * A sort key among the versions of the same answer, if the site provides one. Canvas has no times, but numbers files as they arrive.
     */
    Optional<Long> position() {
        boolean hasFileNumber = upload.identity().site() == Identity.Site.CANVAS
                && upload.upload().id().matches("\\d{1,18}");
        return hasFileNumber
                ? Optional.of(Long.parseLong(upload.upload().id()))
                : arrival.in(ZoneOffset.UTC).map(time -> time.toInstant().toEpochMilli());
    }
}
