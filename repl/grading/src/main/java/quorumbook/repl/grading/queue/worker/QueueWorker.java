package quorumbook.repl.grading.queue.worker;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import quorumbook.repl.grading.queue.QueueAdmin;
import quorumbook.repl.grading.queue.QueueConnection;
import quorumbook.repl.grading.queue.QueueException;
import quorumbook.repl.grading.queue.RunTopics;
import quorumbook.repl.grading.queue.WorkerStatus;

/** Judges the jobs of a queue's runs, the oldest run first. It waits while there is no run or the broker is unreachable. */
public final class QueueWorker {
    private static final Logger LOG = LoggerFactory.getLogger(QueueWorker.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final QueueConnection connection;
    private final WorkerSetup setup;
    private final WorkerListener listener;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final Set<RunTopics> refusedRuns = new HashSet<>();
    private @Nullable RunSession session;
    private State state = State.STARTING;

    private enum State {
        STARTING,
        UNREACHABLE,
        IDLE,
        SERVING
    }

    public QueueWorker(QueueConnection connection, WorkerSetup setup, WorkerListener listener) {
        this.connection = connection;
        this.setup = setup;
        this.listener = listener;
    }

    /**
     * Returns after {@link #stop}, when this worker's servers have stopped.
     *
     * @throws QueueException if the broker refuses this worker, or this machine cannot judge
     */
    public void run() throws InterruptedException {
        try {
            do {
                serveWhileReachable();
            } while (!awaitStop());
        } finally {
            if (session != null) {
                session.leave();
            }
        }
    }

    /** Makes {@link #run} return. May be called from any thread. */
    public void stop() {
        stopping.countDown();
    }

    private boolean awaitStop() throws InterruptedException {
        return stopping.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Creates a new admin client after each outage, because a different broker may then be at the same address. */
    private void serveWhileReachable() throws InterruptedException {
        try (QueueAdmin admin = new QueueAdmin(connection)) {
            do {
                serve(admin);
            } while (!awaitStop());
        } catch (KafkaException e) {
            QueueException.throwIfPermanent(e, connection.bootstrap());
            LOG.debug("the queue does not answer", e);
            endSession();
            if (enter(State.UNREACHABLE)) {
                listener.warn(connection.unreachableMessage() + " Waiting for it.");
            }
        }
    }

    private void serve(QueueAdmin admin) throws InterruptedException {
        List<RunTopics> compatible = new ArrayList<>();
        for (RunTopics run : admin.runs()) {
            Optional<String> refusal = setup.version().refusal(run.version());
            if (refusal.isEmpty()) {
                compatible.add(run);
            } else if (refusedRuns.add(run)) {
                refuse(run, refusal.get());
            }
        }
        Optional<RunTopics> chosen = choose(compatible, admin);
        if (session != null && !chosen.equals(Optional.of(session.topics()))) {
            endSession();
        }
        if (chosen.isEmpty()) {
            if (enter(State.IDLE)) {
                listener.info("Waiting for jobs at " + connection.bootstrap() + ".");
            }
            return;
        }
        if (session == null) {
            listener.joined(unfinished(chosen.get(), admin));
            state = State.SERVING;
            session = new RunSession(connection, chosen.get(), setup, listener);
        }
        session.report();
    }

    /** Prefers a run that has unfinished jobs, because a killed coordinator leaves the topics of its run behind. */
    private Optional<RunTopics> choose(List<RunTopics> runs, QueueAdmin admin) throws InterruptedException {
        List<RunTopics> inOrder = new ArrayList<>(runs);
        if (session != null && inOrder.remove(session.topics())) {
            inOrder.add(0, session.topics());
        }
        if (inOrder.size() > 1) {
            for (RunTopics run : inOrder) {
                if (unfinished(run, admin) > 0) {
                    return Optional.of(run);
                }
            }
        }
        return inOrder.stream().findFirst();
    }

    /** The number of unfinished jobs; 0 if the run has just been deleted. */
    private static long unfinished(RunTopics run, QueueAdmin admin) throws InterruptedException {
        try {
            return admin.unfinished(run);
        } catch (UnknownTopicOrPartitionException e) {
            return 0;
        }
    }

    private void refuse(RunTopics run, String why) {
        listener.warn(
                "Taking no jobs of the run that began at " + Instant.ofEpochSecond(run.started() / 1000) + ": " + why);
        Producer<String, byte[]> producer = connection.producer();
        try {
            Future<RecordMetadata> unused =
                    producer.send(new WorkerStatus(setup.name(), 0, List.of(), Optional.of(why)).toRecord(run));
        } finally {
            producer.close(INTERVAL.multipliedBy(5));
        }
    }

    private boolean enter(State next) {
        boolean isNew = state != next;
        state = next;
        return isNew;
    }

    private void endSession() {
        if (session != null) {
            session.close();
            session = null;
        }
    }
}
