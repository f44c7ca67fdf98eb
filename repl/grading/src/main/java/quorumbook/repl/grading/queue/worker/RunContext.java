package quorumbook.repl.grading.queue.worker;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.apache.kafka.clients.producer.Producer;
import quorumbook.repl.grading.queue.QueueConnection;
import quorumbook.repl.grading.queue.RunTopics;

/**
 * The objects that the {@link Slot}s of one queue worker share while they judge the jobs of one run.
 *
 * @param fixedPorts locked during an exercise in which the submission chooses the servers' ports
 * @param end counted down when the worker leaves the run
 */
record RunContext(
        QueueConnection connection,
        RunTopics topics,
        WorkerSetup setup,
        WorkerListener listener,
        Producer<String, byte[]> producer,
        MachineFaults faults,
        Lock fixedPorts,
        CountDownLatch end) {
    boolean hasEnded() {
        return end.getCount() == 0;
    }

    /** Waits until the worker leaves the run or the time has passed, and returns whether it has left. */
    boolean awaitEnd(Duration timeout) throws InterruptedException {
        return end.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }
}
