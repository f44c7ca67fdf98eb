package quorumbook.repl.grading.queue.coordinator;

import java.io.IOException;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.common.KafkaException;
import quorumbook.repl.grading.queue.GraderVersion;
import quorumbook.repl.grading.queue.Job;
import quorumbook.repl.grading.queue.QueueAdmin;
import quorumbook.repl.grading.queue.QueueConnection;
import quorumbook.repl.grading.queue.QueueException;
import quorumbook.repl.grading.queue.RunTopics;

/** Distributes the pending jobs to a queue's workers. The receipts are the only durable state, so the topics may be lost at any time. */
public final class Coordinator {
    private final SharedState state;
    private final GraderVersion version;
    private final String folder;

    /** The objects that the coordinator shares with each {@link Round}. */
    record SharedState(
            QueueConnection connection,
            PendingJobs pending,
            WorkerTable workers,
            CoordinatorListener listener,
            Outage outage,
            CountDownLatch stopping) {
        boolean shouldContinue() {
            return !pending.isEmpty() && stopping.getCount() > 0;
        }

        List<WorkerTable.Row> rows() {
            return workers.rows(id -> pending.job(id).map(Job::label));
        }

        void tick() {
            workers.tick();
            if (stopping.getCount() > 0) {
                listener.progress(pending.progress(workers.timeWithWorkers()), rows());
            }
        }
    }

    /** @param folder see {@link RunTopics#folderId} */
    public Coordinator(
            QueueConnection connection,
            PendingJobs pending,
            GraderVersion version,
            String folder,
            CoordinatorListener listener) {
        CountDownLatch stopping = new CountDownLatch(1);
        state = new SharedState(
                connection,
                pending,
                new WorkerTable(listener, InstantSource.system()),
                listener,
                new Outage(connection.bootstrap(), listener, stopping),
                stopping);
        this.version = version;
        this.folder = folder;
    }

    /**
     * Returns when no job is pending, or after {@link #stop}. It waits for workers to appear, and for an unreachable broker to return.
     *
     * @throws QueueException if the queue cannot be reached at the start, or refuses a request
     * @throws IOException if a receipt cannot be written
     */
    public void run() throws IOException, InterruptedException {
        requireQueue();
        while (state.shouldContinue()) {
            try (QueueAdmin admin = new QueueAdmin(state.connection())) {
                takeOverEarlierTopics(admin);
                if (state.shouldContinue()) {
                    new Round(state, admin, new RunTopics(version, folder, System.currentTimeMillis())).run();
                }
            } catch (KafkaException e) {
                state.outage().recordFailure(e);
                state.tick();
            }
        }
        // An exception deliberately skips deleting the topics, so that the next run can read the results that have no
        // receipt yet.
        endRun();
    }

    /** Makes {@link #run} return. May be called from any thread. */
    public void stop() {
        state.stopping().countDown();
    }

    /** All workers that have taken part in the run, sorted by name. A worker that only refused the run is not included. */
    public List<WorkerTable.Row> workers() {
        return state.rows();
    }

    private void requireQueue() throws InterruptedException {
        QueueConnection connection = state.connection();
        try (QueueAdmin admin = new QueueAdmin(connection)) {
            admin.requireShareGroups();
        } catch (KafkaException e) {
            QueueException.throwIfPermanent(e, connection.bootstrap());
            throw new QueueException(
                    connection.unreachableMessage() + " Check the address, then type the same command again.", e);
        }
    }

    /** Reads and deletes earlier runs' topics. Workers continue without a coordinator, so the topics may hold hours of results. */
    private void takeOverEarlierTopics(QueueAdmin admin) throws IOException, InterruptedException {
        for (RunTopics run : ofThisFolder(admin.runsWithResults())) {
            try (ResultReader reader = new ResultReader(
                    state.connection(), run, new Inbox(state.pending(), state.workers(), state.listener(), false))) {
                reader.catchUp();
            }
        }
        deleteTopics(admin);
    }

    private void deleteTopics(QueueAdmin admin) throws InterruptedException {
        Set<RunTopics> runs = new HashSet<>(ofThisFolder(admin.runs()));
        runs.addAll(ofThisFolder(admin.runsWithResults()));
        for (RunTopics run : runs) {
            admin.delete(run);
        }
    }

    private List<RunTopics> ofThisFolder(List<RunTopics> runs) {
        return runs.stream().filter(run -> run.folder().equals(folder)).toList();
    }

    /** Deletes the topics, which ends the run for the workers and leaves no submission on the cluster. */
    private void endRun() throws InterruptedException {
        try (QueueAdmin admin = new QueueAdmin(state.connection())) {
            deleteTopics(admin);
        } catch (KafkaException e) {
            state.listener()
                    .warn("The run's topics could not be deleted (" + QueueException.reason(e)
                            + "). The next run into this folder deletes them.");
        }
    }
}
