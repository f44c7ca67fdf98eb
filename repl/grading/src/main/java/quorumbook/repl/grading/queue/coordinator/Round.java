package quorumbook.repl.grading.queue.coordinator;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import quorumbook.repl.grading.queue.Job;
import quorumbook.repl.grading.queue.QueueAdmin;
import quorumbook.repl.grading.queue.RunTopics;

/** Publishes the pending jobs to a new jobs topic, and reads the results topic until no job is pending or the topics are unusable. */
final class Round {
    private static final Duration TICK = Duration.ofSeconds(1);

    /** How long the topics may be missing before they count as deleted. A broker of a large cluster may list a new topic a little late. */
    private static final Duration MISSING_TOPIC_TIMEOUT = Duration.ofSeconds(10);

    /** How long workers may be idle while jobs are pending. It exceeds the longest record lock that a broker allows by default. */
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(3);

    private final Coordinator.SharedState state;
    private final QueueAdmin admin;
    private final RunTopics topics;
    private long topicsLastListedAt = System.nanoTime();
    private long lastBusyAt = System.nanoTime();
    private int pendingBefore;

    Round(Coordinator.SharedState state, QueueAdmin admin, RunTopics topics) {
        this.state = state;
        this.admin = admin;
        this.topics = topics;
    }

    /** @throws KafkaException if the jobs cannot be published; after that, an outage is retried until it ends */
    void run() throws IOException, InterruptedException {
        admin.create(topics);
        ExhaustedJobs exhaustedJobs = new ExhaustedJobs(publish());
        try (ResultReader reader = new ResultReader(
                state.connection(), topics, new Inbox(state.pending(), state.workers(), state.listener(), true))) {
            boolean usable = true;
            while (usable && state.shouldContinue()) {
                try {
                    collect(reader);
                    usable = !state.shouldContinue() || checkProgress(reader, exhaustedJobs);
                    state.outage().recordSuccess();
                } catch (KafkaException e) {
                    state.outage().recordFailure(e);
                    lastBusyAt = System.nanoTime();
                }
                state.tick();
            }
        }
    }

    private Map<String, Long> publish() throws InterruptedException {
        Producer<String, byte[]> producer = state.connection().producer();
        try {
            Map<String, Future<RecordMetadata>> sent = new HashMap<>();
            for (Job job : state.pending().jobs()) {
                Future<RecordMetadata> stored = producer.send(job.toRecord(topics));
                if (stored.isDone()) {
                    // Throw at once if the send has already failed. Without a broker, each further send would block for
                    // its whole timeout.
                    QueueAdmin.await(stored);
                }
                sent.put(job.id(), stored);
            }
            Map<String, Long> offsets = new HashMap<>();
            for (Map.Entry<String, Future<RecordMetadata>> each : sent.entrySet()) {
                offsets.put(each.getKey(), QueueAdmin.await(each.getValue()).offset());
            }
            return offsets;
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    private void collect(ResultReader reader) throws IOException {
        long began = System.nanoTime();
        while (state.shouldContinue() && !hasPassed(TICK, began)) {
            reader.poll();
        }
    }

    /** Gives up the jobs that have reached their delivery limit. Returns false if the remaining jobs must be published again. */
    private boolean checkProgress(ResultReader reader, ExhaustedJobs exhaustedJobs)
            throws IOException, InterruptedException {
        if (!admin.runs().contains(topics)) {
            return !hasPassed(MISSING_TOPIC_TIMEOUT, topicsLastListedAt)
                    || announceRepublishing("The run's topics are gone.");
        }
        topicsLastListedAt = System.nanoTime();
        PendingJobs pending = state.pending();
        List<Job> candidates = exhaustedJobs.candidates(
                pending.jobs(), admin.backlog(topics), state.workers().heldJobIds());
        if (!candidates.isEmpty()) {
            reader.catchUp();
            for (Job job : candidates) {
                if (pending.job(job.id()).isPresent()) {
                    state.listener().recorded(pending.giveUp(job));
                }
            }
        }
        return !isStalled()
                || announceRepublishing(
                        "Workers are idle, but the queue delivers no jobs. With fewer than three brokers, set"
                                + " share.coordinator.state.topic.replication.factor=1 and share.coordinator.state.topic.min.isr=1 on each broker.");
    }

    private boolean isStalled() {
        int left = state.pending().jobs().size();
        if (left != pendingBefore
                || !state.workers().anyPresent()
                || !state.workers().heldJobIds().isEmpty()) {
            lastBusyAt = System.nanoTime();
        }
        pendingBefore = left;
        return hasPassed(STALL_TIMEOUT, lastBusyAt);
    }

    private boolean announceRepublishing(String why) {
        state.listener().warn(why + " Publishing the remaining jobs again.");
        return false;
    }

    private static boolean hasPassed(Duration time, long since) {
        return System.nanoTime() - since >= time.toNanos();
    }
}
