package quorumbook.repl.grading.run;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.history.History;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.store.OtherTry;

/**
 * The part of a receipt that comes from judging.
 *
 * @param history what the checks saw, if it came to a check
 * @param serverLogs by the name of the server
 * @param other the try that does not count, if there were two
 */
public record Findings(
        AttemptResult result, Optional<History> history, Map<String, String> serverLogs, Optional<OtherTry> other) {
    public Findings {
        serverLogs = Map.copyOf(serverLogs);
    }

    public static Findings of(Tried tried) {
        return new Findings(
                tried.result(),
                tried.seen().map(seen -> seen.report().history()),
                tried.seen().map(Examined::serverLogs).orElse(Map.of()),
                tried.other()
                        .map(Findings::of)
                        .map(other -> new OtherTry(other.result, other.history, other.serverLogs)));
    }

    /** For a paper that nobody could judge. */
    public static Findings withoutEvidence(AttemptResult result) {
        return new Findings(result, Optional.empty(), Map.of(), Optional.empty());
    }

    /** The same with another {@link AttemptResult#gradedAt}. */
    public Findings at(Instant time) {
        return new Findings(result.at(time), history, serverLogs, other);
    }
}
