package quorumbook.repl.grading.queue.worker;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import quorumbook.labs.await.Eventually;
import quorumbook.repl.grading.queue.QueueConnection;
import quorumbook.repl.grading.queue.RunTopics;

/**
 * One member of the share group, which holds at most one job. After any {@link KafkaException} the job belongs to the group again, and this
 * consumer must be closed. Not thread-safe.
 */
final class JobConsumer implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration DEFAULT_LOCK_DURATION = Duration.ofSeconds(30);
    private static final Duration LONGEST_RENEWAL_INTERVAL = Duration.ofSeconds(10);

    private final ShareConsumer<String, byte[]> consumer;
    private @Nullable ConsumerRecord<String, byte[]> heldRecord;
    private Duration lockDuration = DEFAULT_LOCK_DURATION;

    /** The time of the last renewal. It uses the wall clock, because {@code System.nanoTime} stops while a machine is suspended. */
    private Instant renewedAt = Instant.EPOCH;

    private boolean hasBrokerAnswered;
    private @Nullable Exception acknowledgementFailure;

    JobConsumer(QueueConnection connection, RunTopics run) {
        consumer = connection.jobConsumer();
        consumer.setAcknowledgementCommitCallback((offsets, failure) -> {
            hasBrokerAnswered = true;
            acknowledgementFailure = failure;
        });
        consumer.subscribe(List.of(run.jobs().topic()));
    }

    /** Waits briefly for a job, and holds it until {@link #finish}. */
    Optional<byte[]> poll() {
        ConsumerRecords<String, byte[]> records = consumer.poll(POLL);
        if (records.isEmpty()) {
            return Optional.empty();
        }
        heldRecord = records.iterator().next();
        lockDuration =
                consumer.acquisitionLockTimeoutMs().map(Duration::ofMillis).orElse(DEFAULT_LOCK_DURATION);
        renewedAt = Instant.now();
        return Optional.of(Objects.requireNonNullElse(heldRecord.value(), new byte[0]));
    }

    /** How often the job has been delivered, this time included. */
    int deliveries() {
        return heldRecord().deliveryCount().orElse((short) 1);
    }

    /** How long the broker keeps a job for a member that does not renew its lock. */
    Duration lockDuration() {
        return lockDuration;
    }

    void renewIfDue() throws InterruptedException {
        if (sinceRenewal().toNanos() >= Math.min(lockDuration.toNanos() / 3, LONGEST_RENEWAL_INTERVAL.toNanos())) {
            renew();
        }
    }

    /** Renews the lock, and throws unless the broker confirms that this consumer still holds the job. */
    void renew() throws InterruptedException {
        // Check the lock's age here, because the broker also confirms a renewal for a job that the group has finished
        // in the meantime.
        if (sinceRenewal().compareTo(lockDuration) >= 0) {
            throw new KafkaException(
                    "this worker was stalled for " + sinceRenewal().toSeconds() + " s");
        }
        renewedAt = Instant.now();
        acknowledge(AcknowledgeType.RENEW);
        // This poll returns the renewed record. It must follow the confirmation, because an earlier poll would fetch
        // another job.
        if (consumer.poll(Duration.ZERO).count() != 1) {
            throw new KafkaException("the broker did not renew the lock");
        }
    }

    /** The time since the last renewal, as an absolute value, because the clock may have been set back. */
    private Duration sinceRenewal() {
        return Duration.between(renewedAt, Instant.now()).abs();
    }

    void finish(AcknowledgeType how) throws InterruptedException {
        acknowledge(how);
        heldRecord = null;
    }

    /**
     * Sends an acknowledgement and waits for the broker's answer. Avoids {@code commitSync}, which can exceed its timeout (KAFKA-21485).
     * The Kafka client runs the commit callback inside {@code commitAsync}.
     */
    private void acknowledge(AcknowledgeType how) throws InterruptedException {
        consumer.acknowledge(heldRecord(), how);
        hasBrokerAnswered = false;
        Eventually.Sight<Boolean> confirmed = Eventually.look(
                lockDuration,
                () -> {
                    consumer.commitAsync();
                    return hasBrokerAnswered;
                },
                Boolean::booleanValue);
        if (!confirmed.satisfied()) {
            throw new KafkaException(
                    "the broker did not answer within " + lockDuration.toSeconds() + " s",
                    confirmed.failure().orElse(null));
        }
        if (acknowledgementFailure != null) {
            throw new KafkaException(acknowledgementFailure);
        }
    }

    private ConsumerRecord<String, byte[]> heldRecord() {
        return Objects.requireNonNull(heldRecord, "no job is held");
    }

    /** Gives a job that is still held back to the group. */
    @Override
    public void close() {
        consumer.close(CLOSE_TIMEOUT);
    }
}
