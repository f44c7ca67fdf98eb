package quorumbook.repl.grading.term;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import quorumbook.repl.grading.intake.Arrival;

/**
 * The arrival of one version of an answer.
 *
 * @param submitted SHA-256 of its text, as in its result
 * @param origin empty for a folder, a classroom, or a download whose assignment was not known
 */
record HandIn(
        String learner,
        String exercise,
        String submitted,
        Arrival arrival,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Origin> origin) {
    enum Origin {
        /** It was in a download of its own assignment. */
        DOWNLOAD,
        /** Only its result is known, because the file of hand-ins was missing. */
        RECEIPT,
        /** Such a result that its assignment's download does not have. It does not count. */
        COPY
    }

    boolean is(Origin other) {
        return origin.equals(Optional.of(other));
    }

    HandIn from(Origin other) {
        return new HandIn(learner, exercise, submitted, arrival, Optional.of(other));
    }

    boolean isSameAs(HandIn other) {
        return submitted.equals(other.submitted) && arrival.equals(other.arrival);
    }

    List<String> answer() {
        return List.of(learner, exercise);
    }

    boolean undated() {
        return arrival.equals(Arrival.UNKNOWN);
    }
}
