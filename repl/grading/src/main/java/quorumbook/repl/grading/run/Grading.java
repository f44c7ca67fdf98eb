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
    private static final int MOST_WITHOUT_SERVERS = 3;

    private final Ledger ledger;
    private final Results results;
    private final Supplier<Runner> runners;
    private final Duration timeout;
    private final Watcher watcher;
    private final AtomicInteger working = new AtomicInteger();
    /** Released when everything is judged, or when grading is stopped. */
    private final CountDownLatch settled = new CountDownLatch(1);

    private volatile boolean stopped;
    private final List<Thread> workers = new CopyOnWriteArrayList<>();
    private volatile boolean over;

    // Guarded by this.
    private final Map<Paper, AttemptResult> judged = new LinkedHashMap<>();
    private final Map<Integer, Paper> now = new LinkedHashMap<>();
    private Optional<IOException> unwritten = Optional.empty();
    private Optional<Throwable> broken = Optional.empty();
    private Spent spent = Spent.nothing();
    private int withoutServers;
    private Optional<String> standstill = Optional.empty();
    private int all;
    private int earlier;
    private long begun;

    /** Stores the results. Implementations must be thread-safe. */
    public interface Ledger {
        /** The result of an earlier run for the same text and seed under the same conditions, if there is one. */
        Optional<AttemptResult> finished(Paper paper);

        /** Stores a result with all evidence of its run. */
        void keep(Paper paper, GradedRun graded) throws IOException;
    }

    /** Receives the progress once a second, and whenever a task starts or finishes. */
    public interface Watcher {
        /** For a caller that shows no progress. */
        Watcher NONE = new Watcher() {};

        default void went(Course course) {}

        default void judged(AttemptResult result) {}
    }

    /**
     * @param runners creates a runner with clusters of its own
     * @param timeout how long one task may take in total before its runner is replaced
     */
    public Grading(Ledger ledger, Results results, Supplier<Runner> runners, Duration timeout, Watcher watcher) {
        this.ledger = ledger;
        this.results = results;
        this.runners = runners;
        this.timeout = timeout;
        this.watcher = watcher;
    }

    /**
     * Blocks until everything is judged, grading is stopped, or servers can no longer be started. Returns the results so far.
     *
     * @throws IOException if a result could not be stored; the earlier results remain stored
     * @throws IllegalStateException if a grading thread failed because of a bug in Quorumbook
     */
    public List<AttemptResult> grade(List<Paper> papers, int jobs, WorkList.Shapes shapes)
            throws InterruptedException, IOException {
        List<Paper> waiting = new ArrayList<>();
        synchronized (this) {
            begun = System.nanoTime();
            all = papers.size();
            for (Paper paper : papers) {
                ledger.finished(paper).ifPresentOrElse(result -> judged.put(paper, result), () -> waiting.add(paper));
            }
            earlier = judged.size();
        }
        WorkList list = new WorkList(waiting, shapes);
        for (int job = 0; job < Math.min(jobs, waiting.size()); job++) {
            int worker = job;
            workers.add(new Thread(() -> work(worker, list), "quorumbook-job-" + (worker + 1)));
        }
        working.set(workers.size());
        workers.forEach(Thread::start);
        try {
            await();
            over = !stopped;
        } finally {
            stop();
            for (Thread worker : workers) {
                worker.join();
            }
        }
        synchronized (this) {
            if (unwritten.isPresent()) {
                throw unwritten.get();
            }
            if (broken.isPresent()) {
                throw new IllegalStateException("who judged broke down, with " + broken.get(), broken.get());
            }
            return List.copyOf(judged.values());
        }
    }

    private void await() throws InterruptedException {
        while (working.get() > 0 && !settled.await(TICK_SECONDS, TimeUnit.SECONDS)) {
            watcher.went(course());
        }
    }

    /**
     * Stops grading cleanly. The running tasks are abandoned, and are judged when grading is resumed.
     *
     * @return whether grading was still in progress
     */
    public boolean stop() {
        boolean going = !over && !stopped;
        stopped = true;
        settled.countDown();
        workers.forEach(Thread::interrupt);
        return going;
    }

    /** Whether grading was stopped before everything was judged. */
    public boolean wasStopped() {
        return stopped && !over;
    }

    /** If grading ended early because servers could no longer be started, the reason as a sentence. */
    public synchronized Optional<String> standstill() {
        return standstill;
    }

    private void work(int worker, WorkList list) {
        try (Keeper keeper = new Keeper();
                RetryingGrader judge = new RetryingGrader(results, runners, timeout, () -> stopped)) {
            Optional<Paper> paper = list.next(worker);
            while (paper.isPresent() && !stopped && standstill().isEmpty()) {
                begin(worker, paper.get());
                Optional<String> without = judge(judge, keeper, paper.get());
                count(without);
                if (without.isPresent()) {
                    // Postpone the tasks that need this kind of cluster, because other kinds may still start.
                    list.putLast(worker);
                }
                end(worker);
                paper = list.next(worker);
            }
        } catch (InterruptedException e) {
            // Grading was stopped. The caller that stopped it reports that.
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error e) {
            breakDown(e);
        } finally {
            if (working.decrementAndGet() == 0) {
                settled.countDown();
            }
        }
    }

    private synchronized void count(Optional<String> without) {
        withoutServers = without.isPresent() ? withoutServers + 1 : 0;
        if (withoutServers >= MOST_WITHOUT_SERVERS) {
            standstill = without;
        }
    }

    /** Records the failure and stops grading. Otherwise the remaining tasks would silently be missing from the results. */
    private void breakDown(Throwable why) {
        synchronized (this) {
            broken = broken.or(() -> Optional.of(why));
        }
        stop();
    }

    /** Grades the task and stores its result. If no servers could be started, returns the reason. */
    private Optional<String> judge(RetryingGrader judge, Keeper keeper, Paper paper) throws InterruptedException {
        GradedRun graded = judge.judge(paper);
        keeper.keep(() -> keep(paper, graded));
        return graded.ending() instanceof RunResult.NoServers none ? Optional.of(none.reason()) : Optional.empty();
    }

    private void keep(Paper paper, GradedRun graded) {
        Laps laps = new Laps();
        try {
            AttemptResult result = kept(paper, graded);
            laps.lap(Stage.RECEIPT);
            synchronized (this) {
                judged.put(paper, result);
                spent = spent.and(graded.spent()).and(laps.spent());
            }
            watcher.judged(result);
            watcher.went(course());
        } catch (IOException e) {
            synchronized (this) {
                unwritten = unwritten.or(() -> Optional.of(e));
            }
            stop();
        } catch (RuntimeException | Error e) {
            breakDown(e);
        }
    }

    /** Stores the run, or an unknown result if its evidence is too large to write. One submission must not stop the whole class. */
    private AttemptResult kept(Paper paper, GradedRun graded) throws IOException {
        try {
            ledger.keep(paper, graded);
            return graded.result();
        } catch (RuntimeException | Error e) {
            GradedRun unknown = results.unwritable(paper, graded, e);
            ledger.keep(paper, unknown);
            return unknown.result();
        }
    }

    /** The time of each stage, summed over all tasks of this run, including tasks that ran in parallel. */
    public synchronized Spent spent() {
        return spent;
    }

    private void begin(int worker, Paper paper) {
        synchronized (this) {
            now.put(worker, paper);
        }
        watcher.went(course());
    }

    private void end(int worker) {
        synchronized (this) {
            now.remove(worker);
        }
        watcher.went(course());
    }

    private synchronized Course course() {
        return new Course(
                all,
                earlier,
                judged.size() - earlier,
                now.values().stream()
                        .map(paper -> paper.learner() + " " + paper.exercise().name())
                        .toList(),
                Duration.ofNanos(System.nanoTime() - begun));
    }
}
