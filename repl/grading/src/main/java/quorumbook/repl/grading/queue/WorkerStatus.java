package quorumbook.repl.grading.queue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A worker's heartbeat, for the coordinator's progress display. Workers of other versions send it too, so the only allowed change is a new
 * optional field.
 *
 * @param slots how many jobs the worker judges at once; 0 if it is leaving or refuses the run
 * @param jobs the ids of the jobs that the worker is judging
 * @param refusal why the worker takes no jobs of this run
 */
public record WorkerStatus(String worker, int slots, List<String> jobs, Optional<String> refusal) {
    /** The record key that distinguishes a status from a result. */
    public static final String KEY = "status";

    /** The longest time between two heartbeats. */
    public static final Duration INTERVAL = Duration.ofSeconds(5);

    public WorkerStatus {
        jobs = List.copyOf(jobs);
    }

    /** @throws IOException if the bytes are not an encoded status */
    public static WorkerStatus decode(byte[] bytes) throws IOException {
        return MessageCodec.decode(bytes, WorkerStatus.class);
    }

    public ProducerRecord<String, byte[]> toRecord(RunTopics run) {
        return new ProducerRecord<>(run.results().topic(), KEY, MessageCodec.encode(this));
    }
}
