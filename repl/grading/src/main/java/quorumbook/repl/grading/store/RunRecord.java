package quorumbook.repl.grading.store;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.history.History;
import quorumbook.repl.grading.result.AttemptResult;

/**
 * One run of a submission. A runner produces this record, the queue carries it, and a receipt stores it.
 *
 * @param history the history that the checks judged, if they ran
 * @param serverLogs by the name of the server; a receipt stores only the end of each log
 * @param discarded the run that does not count, if the submission ran twice
 */
public record RunRecord(
        AttemptResult result,
        Optional<History> history,
        Map<String, String> serverLogs,
        Optional<RunRecord> discarded) {
    public RunRecord {
        serverLogs = Map.copyOf(serverLogs);
    }

    public static RunRecord withoutEvidence(AttemptResult result) {
        return new RunRecord(result, Optional.empty(), Map.of(), Optional.empty());
    }

    public RunRecord withDiscarded(RunRecord other) {
        return new RunRecord(result, history, serverLogs, Optional.of(other));
    }

    public RunRecord withGradedAt(Instant time) {
        return new RunRecord(result.withGradedAt(time), history, serverLogs, discarded);
    }
}
