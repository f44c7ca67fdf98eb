package quorumbook.repl.classroom.room;

import java.time.Instant;
import java.util.Optional;
import quorumbook.repl.classroom.protocol.CheckSummary;

/**
 * A learner's progress in the open lesson. All times are from the teacher's clock, since learners' clocks may be wrong.
 *
 * @param advanced when the learner opened the lesson, or last got more checks to pass than before
 * @param achieved the highest number of progress checks that have passed in one run of {@code /check}
 * @param failures the number of failed runs of {@code /check} since {@code advanced}
 * @param failingSince the time of the first of these failures
 */
public record Activity(String lesson, Instant advanced, int achieved, int failures, Optional<Instant> failingSince) {
    static Activity opened(String lesson, Instant now) {
        return new Activity(lesson, now, 0, 0, Optional.empty());
    }

    /** Returns the activity after a run of {@code /check}. An unknown verdict does not count as a failure. */
    Activity afterCheck(CheckSummary check, Instant now) {
        Activity base =
                check.achieved() > achieved ? new Activity(lesson, now, check.achieved(), 0, Optional.empty()) : this;
        return check.result() == CheckSummary.Result.FAIL
                ? new Activity(
                        lesson,
                        base.advanced,
                        base.achieved,
                        base.failures + 1,
                        base.failingSince.or(() -> Optional.of(now)))
                : base;
    }
}
