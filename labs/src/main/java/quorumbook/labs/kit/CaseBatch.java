package quorumbook.labs.kit;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import quorumbook.labs.Patience;
import quorumbook.labs.history.Waited;
import quorumbook.labs.io.DaemonThreads;
import quorumbook.labs.search.Plan;

/**
 * Cases that run at the same time. They are cancelled by a flag and never interrupted, because an interrupt would close the files
 * that the compiler is reading.
 */
final class CaseBatch implements AutoCloseable {
    private static final long CLOSE_TIMEOUT_SECONDS = 15;
    private static final int MAX_GROWTH = 3;
    private static final Duration SLOW_CASE = Duration.ofMillis(2500);

    private final ThreadPoolExecutor threads;
    private final int maxThreads;
    private final AtomicInteger finished = new AtomicInteger();
    private final Map<Integer, Future<Optional<CaseResult>>> results = new HashMap<>();
    /** No case after a failed one is needed. */
    private final AtomicInteger lastNeeded = new AtomicInteger(Integer.MAX_VALUE);

    /** Runs one case, which ends soon after {@code cancelled} has become true. */
    interface Runner {
        CaseResult run(int index, BooleanSupplier cancelled);
    }

    private CaseBatch(int parallelism) {
        this.maxThreads = parallelism == Search.DEFAULT_PARALLELISM ? MAX_GROWTH * parallelism : parallelism;
        this.threads = new ThreadPoolExecutor(
                parallelism,
                maxThreads,
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                DaemonThreads.factory("quorumbook-case"));
    }

    /** Cases with a repeated disturbance start first, since they take the longest. */
    static CaseBatch start(List<Plan> plans, int parallelism, Runner runner) {
        CaseBatch batch = new CaseBatch(parallelism);
        IntStream.range(0, plans.size())
                .boxed()
                .sorted(Comparator.comparing(
                        index -> parallelism == 1 || !plans.get(index).repeats()))
                .forEachOrdered(
                        index -> batch.results.put(index, batch.threads.submit(() -> batch.run(index, runner))));
        return batch;
    }

    private Optional<CaseResult> run(int index, Runner runner) {
        if (index > lastNeeded.get()) {
            return Optional.empty();
        }
        CaseResult result = runner.run(index, () -> index > lastNeeded.get());
        finished.incrementAndGet();
        if (!result.passed()) {
            lastNeeded.accumulateAndGet(index, Math::min);
        }
        return Optional.of(result);
    }

    /** Waits for that case. All earlier ones must have passed. */
    CaseResult result(int index) throws ExecutionException, InterruptedException {
        Future<Optional<CaseResult>> result = Objects.requireNonNull(results.get(index));
        while (!result.isDone() && !threads.getQueue().isEmpty() && threads.getCorePoolSize() < maxThreads) {
            growIfIdle(result);
        }
        return result.get().orElseThrow();
    }

    /** A program with long pauses of its own leaves the processors idle, so more of its cases can run at once. */
    private void growIfIdle(Future<?> awaited) throws InterruptedException {
        int before = finished.get();
        Patience patience = Patience.begin(() -> Duration.ZERO);
        if (!patience.holds(SLOW_CASE, () -> awaited.isDone() || finished.get() > before)) {
            Waited waited = patience.waited();
            if (waited.sparedMillis() > waited.millis() * 2 / 3) {
                threads.setCorePoolSize(maxThreads);
            }
        }
    }

    @Override
    public void close() {
        lastNeeded.set(-1);
        threads.shutdown();
        try {
            threads.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
