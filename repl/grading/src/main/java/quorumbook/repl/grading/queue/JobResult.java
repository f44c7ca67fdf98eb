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
import quorumbook.repl.grading.run.StageTimes;
import quorumbook.repl.grading.store.RunRecord;

/** The result that a queue worker sends back for one job. {@code spent} is the time that each stage of grading took. */
public record JobResult(String job, String worker, RunRecord record, StageTimes spent) {
    /** One run in its serialised form. The result and the history have the same text as in a receipt. */
    private record SerialisedRun(String result, Optional<String> history, Map<String, String> serverLogs) {
        static SerialisedRun of(RunRecord run) {
            return new SerialisedRun(
                    ResultJson.write(run.result()),
                    run.history().map(recordedHistory -> text(run.result(), recordedHistory)),
                    run.serverLogs());
        }

        private static String text(AttemptResult result, History history) {
            try {
                return HistoryFile.text(result.exercise(), history);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        RunRecord parse(Optional<RunRecord> discarded) {
            Optional<History> parsed =
                    history.map(text -> HistoryFile.parse("history", text).history());
            return new RunRecord(ResultJson.read(result), parsed, serverLogs, discarded);
        }
    }

    private record Message(
            String job, String worker, SerialisedRun counted, Optional<SerialisedRun> other, StageTimes spent) {}

    /** Encodes the result, split into as many records as its size requires. */
    public List<ProducerRecord<String, byte[]>> toRecords(RunTopics run) {
        Message message = new Message(
                job, worker, SerialisedRun.of(record), record.discarded().map(SerialisedRun::of), spent);
        return Chunk.split(MessageCodec.encode(message)).stream()
                .map(chunk -> new ProducerRecord<>(run.results().topic(), job, chunk))
                .toList();
    }

    /** @throws IOException if the bytes are not an encoded result */
    public static JobResult decode(byte[] bytes) throws IOException {
        Message message = MessageCodec.decode(bytes, Message.class);
        try {
            Optional<RunRecord> discarded = message.other.map(each -> each.parse(Optional.empty()));
            return new JobResult(message.job, message.worker, message.counted.parse(discarded), message.spent);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
