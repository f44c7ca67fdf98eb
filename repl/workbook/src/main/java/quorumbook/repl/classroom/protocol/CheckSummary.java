package quorumbook.repl.classroom.protocol;

import java.util.List;
import java.util.Optional;

/**
 * The result of one {@code /check}, as sent to the teacher. It omits the messages, because they may quote what the learner typed.
 *
 * @param achieved how many checks passed, not counting safety checks (those that assert that something bad never happens)
 * @param failed the ids of the checks that failed
 * @param mistake the digest that identifies the learner's mistake, if it is in {@link Welcome#knownMistakes}
 */
public record CheckSummary(Result result, int achieved, List<String> failed, Optional<String> mistake) {
    /** A pseudo id in the list of failed checks. */
    public static final String DOES_NOT_COMPILE = "does-not-compile";

    public static final CheckSummary NOT_COMPILED =
            new CheckSummary(Result.FAIL, 0, List.of(DOES_NOT_COMPILE), Optional.empty());

    public CheckSummary {
        failed = List.copyOf(failed);
    }

    public enum Result {
        PASS,
        FAIL,
        UNKNOWN
    }
}
