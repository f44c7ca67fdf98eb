package quorumbook.repl.grading.run;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import quorumbook.labs.await.Cause;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.JvmShutdown;
import quorumbook.labs.io.Unexpected;
import quorumbook.labs.kit.Message;
import quorumbook.labs.text.Texts;

/**
 * Grades one submission at a time. If any check is unknown, it runs the submission once more on new servers. It replaces a
 * runner that hangs or throws an {@link Error}.
 */
public final class RetryingGrader implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RetryingGrader.class);

    /** The time allowed for starting servers and running the checks, on top of the submission's own time limit. */
    private static final Duration OVERHEAD = Duration.ofMinutes(10);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration OUTAGE_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration OUTAGE_POLL = Duration.ofSeconds(1);

    /** An exercise that compares timings takes the write lock, to run alone in this process. Fairness prevents its starvation. */
    private static final ReadWriteLock MACHINE_LOCK = new ReentrantReadWriteLock(true);

    private final Results results;
    private final Supplier<Runner> runners;
    private final Duration timeout;
    private final BooleanSupplier stopped;

    // Guarded by this.
    private Optional<Runner> runner = Optional.empty();
    private boolean closed;

    /**
     * @param runners creates a runner with servers of its own
     * @param timeout for one try, after which its runner is replaced
     * @param stopped whether the caller has begun to stop
     */
    public RetryingGrader(Results results, Supplier<Runner> runners, Duration timeout, BooleanSupplier stopped) {
        this.results = results;
        this.runners = runners;
        this.timeout = timeout;
        this.stopped = stopped;
    }

    /** The timeout for one try of a submission with this time limit. Only a runner that hangs reaches the timeout. */
    public static Duration timeoutFor(Duration limit) {
        return limit.plus(OVERHEAD);
    }

    /** @throws InterruptedException if the thread is interrupted, or the caller or the JVM began to stop during the run */
    public GradedRun judge(GradingTask task) throws InterruptedException {
        // Lock for the first try too: if another job's load caused a fail verdict, that verdict would be final, without
        // a retry.
        Lock lock = results.lab(task).comparesTimings() ? MACHINE_LOCK.writeLock() : MACHINE_LOCK.readLock();
        lock.lockInterruptibly();
        try {
            GradedRun first = tryOn(Runner.Servers.REUSED, task);
            return first.needsRetry() ? tryOn(Runner.Servers.NEW, task).chooseResult(first) : first;
        } finally {
            lock.unlock();
        }
    }

    private GradedRun tryOn(Runner.Servers servers, GradingTask task) throws InterruptedException {
        GradedRun graded = results.of(task, runWithTimeout(task, servers), servers == Runner.Servers.NEW);
        if (stopped.getAsBoolean() || JvmShutdown.hasBegun()) {
            // Stopping ends the servers, which may have changed the verdict.
            throw new InterruptedException("stopped while " + task.learner() + " was being judged");
        }
        return graded;
    }

    RunResult runWithTimeout(GradingTask task, Runner.Servers servers) throws InterruptedException {
        BackgroundTask<RunResult> execution = BackgroundTask.call("quorumbook-runner", () -> run(task, servers));
        try {
            return execution.await(timeout);
        } catch (ExecutionException e) {
            Throwable cause = Cause.of(e);
            String reason = reason(task, cause);
            if (!(cause instanceof Exception)) {
                // After an OutOfMemoryError, for example, the runner's state is unknown.
                discardRunner();
            }
            return new RunResult.Crashed(reason);
        } catch (TimeoutException e) {
            execution.thread().interrupt();
            discardRunner();
            return new RunResult.Crashed(Message.of("There was no verdict within {0} minutes.", timeout.toMinutes()));
        } catch (InterruptedException e) {
            execution.thread().interrupt();
            execution.thread().join(CLOSE_TIMEOUT.toMillis());
            throw e;
        }
    }

    private static String reason(GradingTask task, Throwable failure) {
        if (failure instanceof ClusterException) {
            Unexpected.log("A submission for " + task.exercise() + " was not judged.", failure);
            return String.valueOf(failure.getMessage());
        }
        return Texts.of("That went wrong on our side: {0}. {1}", failure, Unexpected.loggedForResult(failure));
    }

    private RunResult run(GradingTask task, Runner.Servers servers) throws InterruptedException {
        Runner current = runner();
        if (servers == Runner.Servers.NEW) {
            // Wait up to OUTAGE_TIMEOUT until servers can start, or a short outage would use up both tries of many
            // submissions. The run reports a longer outage.
            Eventually.look(OUTAGE_TIMEOUT, OUTAGE_POLL, current::canStartServers, Boolean::booleanValue);
        }
        return current.run(task, servers);
    }

    private synchronized Runner runner() {
        if (closed) {
            // A runner that is created after close() would never be closed, and its servers would keep running.
            throw new ClusterException("Grading has been ended.");
        }
        if (runner.isEmpty()) {
            runner = Optional.of(runners.get());
        }
        return runner.get();
    }

    private synchronized void discardRunner() throws InterruptedException {
        Optional<Runner> discarded = runner;
        runner = Optional.empty();
        try {
            BackgroundTask.run("quorumbook-replacing", () -> discarded.ifPresent(Runner::close))
                    .await(CLOSE_TIMEOUT);
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn("a replaced runner could not be closed", e);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        runner.ifPresent(Runner::close);
        runner = Optional.empty();
    }
}
