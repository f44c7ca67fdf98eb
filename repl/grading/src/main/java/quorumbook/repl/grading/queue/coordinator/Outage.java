package quorumbook.repl.grading.queue.coordinator;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import quorumbook.repl.grading.queue.QueueException;

/** Reports once that the broker is unreachable, and once that it has returned. Not thread-safe. */
final class Outage {
    private static final Logger LOG = LoggerFactory.getLogger(Outage.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final String bootstrap;
    private final CoordinatorListener listener;
    private final CountDownLatch stopping;
    private boolean reported;

    Outage(String bootstrap, CoordinatorListener listener, CountDownLatch stopping) {
        this.bootstrap = bootstrap;
        this.listener = listener;
        this.stopping = stopping;
    }

    /**
     * Notes a failed request, and returns after a short delay, when the request may be retried.
     *
     * @throws QueueException if the failure is permanent
     */
    void recordFailure(KafkaException failure) throws InterruptedException {
        QueueException.throwIfPermanent(failure, bootstrap);
        if (!stopping.await(RETRY_DELAY.toMillis(), TimeUnit.MILLISECONDS) && !reported) {
            reported = true;
            LOG.warn("a request to the queue failed", failure);
            listener.warn("A request to the queue failed (" + QueueException.reason(failure)
                    + "). Trying again until it works.");
        }
    }

    void recordSuccess() {
        if (reported) {
            reported = false;
            listener.info("The queue works again.");
        }
    }
}
