package quorumbook.repl.grading.queue.coordinator;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import quorumbook.repl.grading.queue.Chunk;
import quorumbook.repl.grading.queue.JobResult;
import quorumbook.repl.grading.queue.QueueConnection;
import quorumbook.repl.grading.queue.RunTopics;
import quorumbook.repl.grading.queue.WorkerStatus;

/** Reads a run's results topic from its beginning. Not thread-safe. */
final class ResultReader implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(200);

    private final Consumer<String, byte[]> consumer;
    private final TopicPartition partition;
    private final Handler handler;
    private final Chunk.Assembler chunks = new Chunk.Assembler();

    interface Handler {
        void status(WorkerStatus status);

        /** @throws IOException if a receipt cannot be written, which ends the run */
        void result(JobResult result) throws IOException;

        void unreadable(String why);
    }

    ResultReader(QueueConnection connection, RunTopics run, Handler handler) {
        consumer = connection.resultConsumer();
        partition = run.results();
        this.handler = handler;
        consumer.assign(List.of(partition));
    }

    /** Waits briefly for messages, and handles those that come. */
    void poll() throws IOException {
        for (ConsumerRecord<String, byte[]> record : consumer.poll(POLL)) {
            Optional<JobResult> result = Optional.empty();
            try {
                result = decode(record);
            } catch (IOException e) {
                handler.unreadable(String.valueOf(e.getMessage()));
            }
            if (result.isPresent()) {
                handler.result(result.get());
            }
        }
    }

    private Optional<JobResult> decode(ConsumerRecord<String, byte[]> record) throws IOException {
        byte[] value = Objects.requireNonNullElse(record.value(), new byte[0]);
        if (WorkerStatus.KEY.equals(record.key())) {
            handler.status(WorkerStatus.decode(value));
            return Optional.empty();
        }
        Optional<byte[]> message = chunks.add(value);
        return message.isPresent() ? Optional.of(JobResult.decode(message.get())) : Optional.empty();
    }

    /**
     * Handles all messages that the topic has now.
     *
     * @throws KafkaException if none of them arrives for a long time
     */
    void catchUp() throws IOException {
        long end = consumer.endOffsets(List.of(partition)).getOrDefault(partition, 0L);
        long lastAdvancedAt = System.nanoTime();
        for (long position = consumer.position(partition); position < end; ) {
            poll();
            if (consumer.position(partition) > position) {
                position = consumer.position(partition);
                lastAdvancedAt = System.nanoTime();
            } else if (System.nanoTime() - lastAdvancedAt > QueueConnection.TIMEOUT.toNanos()) {
                throw new KafkaException("no results arrive from " + partition);
            }
        }
    }

    @Override
    public void close() {
        consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
}
