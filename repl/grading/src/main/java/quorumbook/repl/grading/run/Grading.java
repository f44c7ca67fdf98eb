package quorumbook.repl.grading.run;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import quorumbook.repl.grading.result.AttemptResult;

/**
 * Grades tasks with several runners in parallel, and stores each result as soon as it is available. A task that an earlier run has judged
 * is not run again. If even one check is unknown, the task is run once more on a new cluster.
 */
public final class Grading {
    private static final long TICK_SECONDS = 1;
    /** Grading stops once no servers could be started for this many submissions in a row. */
    private static final int MAX_RUNS_WITHOUT_SERVERS = 3;

    private final ResultStore store;
    private final Results results;
    private final Supplier<Runner> runners;
    private final Duration timeout;
    private final ProgressListener listener;
    private final AtomicInteger activeWorkers = new AtomicInteger();
    /** Released when every task is judged, or when grading is stopped. */
    private final CountDownLatch done = new CountDownLatch(1);

    private volatile boolean stopped;
    private final List<Thread> workers = new CopyOnWriteArrayList<>();
    private volatile boolean completed;

    // Guarded by this.
    private final Map<GradingTask, AttemptResult> resultsByTask = new LinkedHashMap<>();
    private final Map<Integer, GradingTask> running = new LinkedHashMap<>();
    private Optional<IOException> writeFailure = Optional.empty();
    private Optional<Throwable> crash = Optional.empty();
    private StageTimes times = StageTimes.empty();
    private int runsWithoutServers;
    private Optional<String> outageReason = Optional.empty();
    private int taskCount;
    private int judgedEarlierCount;
    private long startNanos;

    /** Stores the results. Implementations must be thread-safe. */
    public interface ResultStore {
        /** The result of an earlier run for the same text and seed under the same conditions, if there is one. */
        Optional<AttemptResult> finished(GradingTask task);

        /** Stores a result with all evidence of its run. */
        void store(GradingTask task, GradedRun graded) throws IOException;
    }

    /** Receives the progress once a second, and whenever a task starts or finishes. */
    public interface ProgressListener {
        ProgressListener NONE = new ProgressListener() {};

        default void onProgress(GradingProgress progress) {}

        default void judged(AttemptResult result) {}
    }

    /**
     * @param runners creates a runner with clusters of its own
     * @param timeout how long one task may take in total before its runner is replaced
     */
    public Grading(
            ResultStore store, Results results, Supplier<Runner> runners, Duration timeout, ProgressListener listener) {
        this.store = store;
        this.results = results;
        this.runners = runners;
        this.timeout = timeout;
        this.listener = listener;
    }

    /**
     * Blocks until everything is judged, grading is stopped, or servers can no longer be started. Returns the results so far.
     *
     * @throws IOException if a result could not be stored; the earlier results remain stored
     * @throws IllegalStateException if a grading thread failed because of a bug in Quorumbook
     */
    public List<AttemptResult> grade(List<GradingTask> tasks, int jobs, WorkList.ClusterKinds kinds)
            throws InterruptedException, IOException {
        List<GradingTask> waiting = new ArrayList<>();
        synchronized (this) {
            startNanos = System.nanoTime();
            taskCount = tasks.size();
            for (GradingTask task : tasks) {
                store.finished(task)
                        .ifPresentOrElse(result -> resultsByTask.put(task, result), () -> waiting.add(task));
            }
            judgedEarlierCount = resultsByTask.size();
        }
        WorkList list = new WorkList(waiting, kinds);
        for (int job = 0; job < Math.min(jobs, waiting.size()); job++) {
            int worker = job;
            workers.add(new Thread(() -> work(worker, list), "quorumbook-job-" + (worker + 1)));
        }
        activeWorkers.set(workers.size());
        workers.forEach(Thread::start);
        try {
            await();
            completed = !stopped;
        } finally {
            stop();
            for (Thread worker : workers) {
                worker.join();
            }
        }
        synchronized (this) {
            if (writeFailure.isPresent()) {
                throw writeFailure.get();
            }
            if (crash.isPresent()) {
                throw new IllegalStateException("who judged broke down, with " + crash.get(), crash.get());
            }
            return List.copyOf(resultsByTask.values());
        }
    }

    private void await() throws InterruptedException {
        while (activeWorkers.get() > 0 && !done.await(TICK_SECONDS, TimeUnit.SECONDS)) {
            listener.onProgress(progress());
        }
    }

    /**
     * Stops grading cleanly. The running tasks are abandoned, and are judged when grading is resumed.
     *
     * @return whether grading was still in progress
     */
    public boolean stop() {
        boolean wasRunning = !completed && !stopped;
        stopped = true;
        done.countDown();
        workers.forEach(Thread::interrupt);
        return wasRunning;
    }

    /** Whether grading was stopped before everything was judged. */
    public boolean wasStopped() {
        return stopped && !completed;
    }

    /** If grading ended early because servers could no longer be started, the reason as a sentence. */
    public synchronized Optional<String> outageReason() {
        return outageReason;
    }

    private void work(int worker, WorkList list) {
        try (BackgroundWriter writer = new BackgroundWriter();
                RetryingGrader judge = new RetryingGrader(results, runners, timeout, () -> stopped)) {
            Optional<GradingTask> task = list.next(worker);
            while (task.isPresent() && !stopped && outageReason().isEmpty()) {
                begin(worker, task.get());
                Optional<String> noServersReason = judge(judge, writer, task.get());
                countRunsWithoutServers(noServersReason);
                if (noServersReason.isPresent()) {
                    // Postpone the tasks that need this kind of cluster, because other kinds may still start.
                    list.postpone(worker);
                }
                end(worker);
                task = list.next(worker);
            }
        } catch (InterruptedException e) {
            // Grading was stopped. The caller that stopped it reports that.
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error e) {
            abort(e);
        } finally {
            if (activeWorkers.decrementAndGet() == 0) {
                done.countDown();
            }
        }
    }

    private synchronized void countRunsWithoutServers(Optional<String> noServersReason) {
        runsWithoutServers = noServersReason.isPresent() ? runsWithoutServers + 1 : 0;
        if (runsWithoutServers >= MAX_RUNS_WITHOUT_SERVERS) {
            outageReason = noServersReason;
        }
    }

    /** Records the failure and stops grading. Otherwise the remaining tasks would silently be missing from the results. */
    private void abort(Throwable why) {
        synchronized (this) {
            crash = crash.or(() -> Optional.of(why));
        }
        stop();
    }

    /** Grades the task and stores its result. If no servers could be started, returns the reason. */
    private Optional<String> judge(RetryingGrader judge, BackgroundWriter writer, GradingTask task)
            throws InterruptedException {
        GradedRun graded = judge.judge(task);
        writer.submit(() -> store(task, graded));
        return graded.outcome() instanceof RunResult.NoServers none ? Optional.of(none.reason()) : Optional.empty();
    }

    private void store(GradingTask task, GradedRun graded) {
        StageTimer timer = new StageTimer();
        try {
            AttemptResult result = storeOrReplace(task, graded);
            timer.endStage(Stage.RECEIPT);
            synchronized (this) {
                resultsByTask.put(task, result);
                times = times.plus(graded.stageTimes()).plus(timer.stageTimes());
            }
            listener.judged(result);
            listener.onProgress(progress());
        } catch (IOException e) {
            synchronized (this) {
                writeFailure = writeFailure.or(() -> Optional.of(e));
            }
            stop();
        } catch (RuntimeException | Error e) {
            abort(e);
        }
    }

    /**
     * Stores the run. If that throws an unchecked exception or an error, as it may when the evidence is too large, stores an unknown result
     * instead. One submission must not stop the whole class.
     */
    private AttemptResult storeOrReplace(GradingTask task, GradedRun graded) throws IOException {
        try {
            store.store(task, graded);
            return graded.result();
        } catch (RuntimeException | Error e) {
            GradedRun unknown = results.unwritable(task, graded, e);
            store.store(task, unknown);
            return unknown.result();
        }
    }

    /** The time of each stage, summed over all tasks of this run, including tasks that ran in parallel. */
    public synchronized StageTimes stageTimes() {
        return times;
    }

    private void begin(int worker, GradingTask task) {
        synchronized (this) {
            running.put(worker, task);
        }
        listener.onProgress(progress());
    }

    private void end(int worker) {
        synchronized (this) {
            running.remove(worker);
        }
        listener.onProgress(progress());
    }

    private synchronized GradingProgress progress() {
        return new GradingProgress(
                taskCount,
                judgedEarlierCount,
                resultsByTask.size() - judgedEarlierCount,
                running.values().stream()
                        .map(task -> task.learner() + " " + task.exercise().name())
                        .toList(),
                Duration.ofNanos(System.nanoTime() - startNanos));
    }
}
