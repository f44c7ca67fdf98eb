package quorumbook.repl.grading.queue.worker;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;
import quorumbook.labs.cluster.HandInstalled;
import quorumbook.labs.io.DaemonThreads;
import quorumbook.repl.grading.queue.Job;
import quorumbook.repl.grading.run.GradedRun;
import quorumbook.repl.grading.run.GradingTask;
import quorumbook.repl.grading.run.RetryingGrader;

/** Judges jobs and runs other slow calls for one {@link Slot} on a separate thread, so that the slot can renew its job's lock meanwhile. */
final class JobRunner implements AutoCloseable {
    private static final Duration CLOSE_TIMEOUT = Duration.ofMinutes(1);

    private final WorkerSetup setup;
    private final Lock fixedPorts;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(DaemonThreads.factory("quorumbook-job"));

    // Accessed only on the executor's thread.
    private @Nullable RetryingGrader grader;

    /**
     * @param fixedPorts locked during an exercise in which the submission chooses the ports, since two submissions may choose the same port
     */
    JobRunner(WorkerSetup setup, Lock fixedPorts) {
        this.setup = setup;
        this.fixedPorts = fixedPorts;
    }

    /** Starts judging the job. Cancelling the future stops the submission and its servers. */
    Future<GradedRun> judge(Job job) {
        return submit(() -> {
            GradingTask task = job.task();
            if (!(setup.content().lab(task.exercise()).orElseThrow().cluster() instanceof HandInstalled)) {
                return judge(task, job.limit());
            }
            fixedPorts.lockInterruptibly();
            try {
                return judge(task, job.limit());
            } finally {
                fixedPorts.unlock();
            }
        });
    }

    /** The grader is created once, with the first job's limit, because all jobs of a run have the same limit. */
    private GradedRun judge(GradingTask task, Duration limit) throws InterruptedException {
        if (grader == null) {
            grader = new RetryingGrader(
                    setup.results(), () -> setup.runners().apply(limit), RetryingGrader.timeoutFor(limit), () -> false);
        }
        try {
            return grader.judge(task);
        } catch (InterruptedException e) {
            stopServers();
            throw e;
        }
    }

    <T> Future<T> submit(Callable<T> step) {
        return thread.submit(step);
    }

    private void stopServers() {
        RetryingGrader graderToClose = grader;
        grader = null;
        if (graderToClose != null) {
            graderToClose.close();
        }
    }

    @Override
    public void close() {
        thread.execute(this::stopServers);
        thread.shutdown();
        try {
            if (!thread.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                thread.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
