package quorumbook.repl.grading.queue.worker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import quorumbook.labs.io.Unexpected;
import quorumbook.repl.grading.queue.QueueConnection;
import quorumbook.repl.grading.queue.QueueException;
import quorumbook.repl.grading.queue.RunTopics;
import quorumbook.repl.grading.queue.WorkerStatus;

/** A queue worker's participation in one run: its heartbeat, and one thread for each {@link Slot}, which judges jobs. Not thread-safe. */
final class RunSession implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RunSession.class);
    private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(1);

    private final RunContext run;
    private final List<Slot> slots = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private @Nullable WorkerStatus lastStatus;
    private long reportedAt;

    RunSession(QueueConnection connection, RunTopics topics, WorkerSetup setup, WorkerListener listener) {
        run = new RunContext(
                connection,
                topics,
                setup,
                listener,
                connection.producer(),
                new MachineFaults(),
                new ReentrantLock(),
                new CountDownLatch(1));
        for (int number = 1; number <= setup.slots(); number++) {
            Slot slot = new Slot(run);
            slots.add(slot);
            threads.add(new Thread(() -> work(slot), "quorumbook-slot-" + number));
        }
        threads.forEach(Thread::start);
    }

    RunTopics topics() {
        return run.topics();
    }

    private void work(Slot slot) {
        try {
            slot.work();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error e) {
            Unexpected.log("A slot of the worker failed.", e);
            failure.compareAndSet(null, e);
            run.end().countDown();
        }
    }

    /** Sends the worker's status to the coordinator if it has changed or a heartbeat is due. Throws if a slot has failed. */
    void report() {
        Throwable failed = failure.get();
        if (failed != null) {
            throw failed instanceof QueueException known
                    ? known
                    : new IllegalStateException("a slot failed with " + failed, failed);
        }
        WorkerStatus status = new WorkerStatus(
                run.setup().name(),
                slots.size(),
                slots.stream().flatMap(slot -> slot.currentJobId().stream()).toList(),
                Optional.empty());
        if (!status.equals(lastStatus) || System.nanoTime() - reportedAt >= WorkerStatus.INTERVAL.toNanos()) {
            lastStatus = status;
            reportedAt = System.nanoTime();
            send(status);
        }
    }

    /** Sends the status without waiting. If a status is lost, the next status replaces it. */
    private void send(WorkerStatus status) {
        Future<RecordMetadata> unused = run.producer().send(status.toRecord(run.topics()), (stored, sendFailure) -> {
            if (sendFailure != null) {
                LOG.debug("a status was not sent", sendFailure);
            }
        });
    }

    /** Like {@link #close}, but also notifies the coordinator, whose run continues without this worker. */
    void leave() {
        stopSlots();
        if (lastStatus != null) {
            send(new WorkerStatus(run.setup().name(), 0, List.of(), Optional.empty()));
        }
        run.producer().close(FLUSH_TIMEOUT);
    }

    /** Cancels the running jobs, which return to the queue, and stops their servers. */
    @Override
    public void close() {
        stopSlots();
        run.producer().close(Duration.ZERO);
    }

    private void stopSlots() {
        run.end().countDown();
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
