package quorumbook.repl.grading.queue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import quorumbook.labs.history.History;
import quorumbook.labs.history.HistoryFile;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.ResultJson;
import quorumbook.repl.grading.run.Findings;
import quorumbook.repl.grading.run.Spent;
import quorumbook.repl.grading.store.OtherTry;

/** What a worker sends back for one job. */
public record JobResult(String job, String worker, Findings findings, Spent spent) {
    /** Results and histories travel as the text that a receipt holds. */
    private record Try(String result, Optional<String> history, Map<String, String> serverLogs) {
        static Try of(AttemptResult result, Optional<History> history, Map<String, String> serverLogs) {
            return new Try(ResultJson.write(result), history.map(seen -> text(result, seen)), serverLogs);
        }

        private static String text(AttemptResult result, History history) {
            try {
                return HistoryFile.text(result.exercise(), history);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        Optional<History> parsedHistory() {
            return history.map(text -> HistoryFile.parse("history", text).history());
        }
    }

    private record Message(String job, String worker, Try counted, Optional<Try> other, Spent spent) {}

    /** As many records as its size needs. */
    public List<ProducerRecord<String, byte[]>> toRecords(RunTopics run) {
        Message message = new Message(
                job,
                worker,
                Try.of(findings.result(), findings.history(), findings.serverLogs()),
                findings.other().map(other -> Try.of(other.result(), other.history(), other.serverLogs())),
                spent);
        return Chunk.split(MessageCodec.encode(message)).stream()
                .map(chunk -> new ProducerRecord<>(run.results().topic(), job, chunk))
                .toList();
    }

    /** @throws IOException if it is not a result */
    public static JobResult decode(byte[] bytes) throws IOException {
        Message message = MessageCodec.decode(bytes, Message.class);
        try {
            Optional<OtherTry> other = message.other.map(
                    each -> new OtherTry(ResultJson.read(each.result), each.parsedHistory(), each.serverLogs));
            Try counted = message.counted;
            return new JobResult(
                    message.job,
                    message.worker,
                    new Findings(ResultJson.read(counted.result), counted.parsedHistory(), counted.serverLogs, other),
                    message.spent);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
