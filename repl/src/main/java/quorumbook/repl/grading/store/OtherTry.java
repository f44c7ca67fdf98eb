package quorumbook.repl.grading.store;

import java.util.Map;
import java.util.Optional;
import quorumbook.labs.history.History;
import quorumbook.repl.grading.result.AttemptResult;

/**
 * Of two tries at one attempt the one that does not count: it may tell why there had to be two.
 *
 * @param history what the checks saw, if it came to a check
 * @param serverLogs by the name of the server; the last part of each is kept
 */
public record OtherTry(AttemptResult result, Optional<History> history, Map<String, String> serverLogs) {
    public OtherTry {
        serverLogs = Map.copyOf(serverLogs);
    }
}
