package quorumbook.repl.classroom.protocol;

import java.util.List;
import java.util.Optional;

/**
 * One {@code /check} without its messages, which may quote what the learner typed.
 *
 * @param achieved how many progress checks passed
 * @param failed the ids of the checks that failed
 * @param mistake one of {@link Welcome#knownMistakes}
 */
public record CheckSummary(Result result, int achieved, List<String> failed, Optional<String> mistake) {
    public CheckSummary {
        failed = List.copyOf(failed);
    }

    public enum Result {
        PASS,
        FAIL,
        UNKNOWN
    }
}
