package quorumbook.repl.grading.queue.worker;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import quorumbook.labs.await.Cause;
import quorumbook.repl.grading.queue.Job;
import quorumbook.repl.grading.queue.JobResult;
import quorumbook.repl.grading.queue.QueueAdmin;
import quorumbook.repl.grading.queue.QueueException;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.run.GradedRun;

/** Judges queue jobs one at a time. Each slot has its own consumer, since a consumer that renews a lock cannot fetch (KAFKA-21760). */
final class Slot {
    private static final Logger LOG = LoggerFactory.getLogger(Slot.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);
    private static final Duration RECONNECT_DELAY = Duration.ofSeconds(1);

    private final RunContext run;
    private final JobRunner runner;
    private volatile Optional<String> currentJobId = Optional.empty();

    Slot(RunContext run) {
        this.run = run;
        runner = new JobRunner(run.setup(), run.fixedPorts());
    }

    /** The id of the job that this slot is judging. */
    Optional<String> currentJobId() {
        return currentJobId;
    }

    /**
     * Takes and judges jobs until the worker leaves the run.
     *
     * @throws QueueException if the worker cannot continue
     */
    void work() throws InterruptedException {
        try (runner) {
            do {
                consume();
            } while (!run.awaitEnd(RECONNECT_DELAY));
        }
    }

    private void consume() throws InterruptedException {
        try (JobConsumer consumer = new JobConsumer(run.connection(), run.topics())) {
            while (!run.hasEnded()) {
                Optional<byte[]> message = consumer.poll();
                if (message.isPresent()) {
                    handle(message.get(), consumer);
                }
            }
        } catch (CancellationException e) {
            LOG.debug("the job was stopped with the worker", e);
        } catch (KafkaException e) {
            QueueException.throwIfPermanent(e, run.connection().bootstrap());
            LOG.warn("the share consumer is replaced", e);
        }
    }

    private void handle(byte[] message, JobConsumer consumer) throws InterruptedException {
        Job job;
        try {
            job = Job.decode(message);
        } catch (IOException e) {
            run.listener().warn("Rejected a record that is not a job (" + e.getMessage() + ").");
            consumer.finish(AcknowledgeType.REJECT);
            return;
        }
        currentJobId = Optional.of(job.id());
        boolean released;
        try {
            released = judge(job, consumer);
        } catch (KafkaException e) {
            run.listener()
                    .warn("Lost the lock on " + job.label() + ", so the queue delivers it again ("
                            + QueueException.reason(e) + ").");
            throw e;
        } finally {
            currentJobId = Optional.empty();
        }
        consumer.finish(released ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
        if (released) {
            // Pause, or the broker would deliver the released job to this slot again at once.
            run.awaitEnd(consumer.lockDuration());
        }
    }

    /** Judges the job, and sends its result unless the job is to be released back to the queue. Returns true if it is to be released. */
    private boolean judge(Job job, JobConsumer consumer) throws InterruptedException {
        GradedRun graded = await(runner.judge(job), consumer);
        // The renewal throws if this worker was suspended. The result is then dropped, as its timeouts may not be the
        // learner's fault.
        consumer.renew();
        if (run.faults().shouldRelease(job, graded, consumer.deliveries())) {
            run.listener()
                    .warn("Gave " + job.label() + " back to the queue: "
                            + graded.result().trouble().orElse("it could not be judged here."));
            return true;
        }
        run.listener().judged(job, await(runner.submit(() -> send(job, graded)), consumer));
        return false;
    }

    private AttemptResult send(Job job, GradedRun judged) throws InterruptedException {
        GradedRun graded = judged;
        List<ProducerRecord<String, byte[]>> records;
        try {
            records = records(job, graded);
        } catch (RuntimeException | OutOfMemoryError e) {
            graded = run.setup().results().unwritable(job.task(), judged, e);
            records = records(job, graded);
        }
        for (ProducerRecord<String, byte[]> record : records) {
            QueueAdmin.await(run.producer().send(record));
        }
        return graded.result();
    }

    private List<ProducerRecord<String, byte[]>> records(Job job, GradedRun graded) {
        return new JobResult(job.id(), run.setup().name(), graded.record(), graded.stageTimes())
                .toRecords(run.topics());
    }

    /** Waits for the future and renews the job's lock meanwhile. Cancels the future if a renewal fails or the worker leaves the run. */
    private <T> T await(Future<T> future, JobConsumer consumer) throws InterruptedException {
        try {
            while (!run.hasEnded()) {
                try {
                    return future.get(CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
                } catch (TimeoutException e) {
                    consumer.renewIfDue();
                }
            }
            throw new CancellationException();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof InterruptedException) {
                // The JVM is shutting down.
                throw new InterruptedException();
            }
            throw e.getCause() instanceof KafkaException failure ? failure : new IllegalStateException(Cause.of(e));
        } finally {
            future.cancel(true);
        }
    }
}
