package quorumbook.repl.grading.gradebook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.AttemptResult.Blame;

/** Results that follow from the roster. They are never stored, so they cannot outlive the reason for them. */
final class Unjudged {

    private Unjudged() {}

    /** @param like any result of that exercise */
    static AttemptResult nothing(String learner, AttemptResult like) {
        return result(learner, like, AttemptResult.NOTHING_HANDED_IN, Blame.LEARNER);
    }

    static AttemptResult open(String learner, AttemptResult like, String why) {
        return result(learner, like, why, Blame.NOBODY);
    }

    private static AttemptResult result(String learner, AttemptResult like, String why, Blame blame) {
        String attempt = UUID.nameUUIDFromBytes((learner + "\n" + like.exercise()).getBytes(UTF_8))
                .toString();
        return new AttemptResult(
                learner,
                like.exercise(),
                like.title(),
                attempt,
                0,
                "",
                like.gradedAt(),
                Duration.ZERO,
                like.engine(),
                Optional.of(why),
                blame,
                List.of(),
                like.declared(),
                List.of(),
                "",
                false);
    }
}
