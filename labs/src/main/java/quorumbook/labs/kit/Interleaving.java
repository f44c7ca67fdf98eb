package quorumbook.labs.kit;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import quorumbook.labs.program.NotRunnableException;

/** Expresses the interleavings of two calls as two disturbances: the first worker pauses, and then the second one does. */
final class Interleaving {
    /** A worker that is silent for this long is waiting for the paused one, for example for a lock. */
    private static final Duration BLOCKED = Duration.ofMillis(500);

    /** Less than the time after which the paused worker's client would give up its connection. */
    private static final Duration MAX_PAUSE = Duration.ofMillis(2500);

    private final Case run;
    private final Worker first;
    private final Worker second;
    private final Call secondCall;
    private volatile boolean secondStarted;
    private volatile boolean secondPaused;

    Interleaving(Case run, Worker first, Worker second, Call secondCall) {
        this.run = run;
        this.first = first;
        this.second = second;
        this.secondCall = secondCall;
    }

    void run(Call firstCall) throws Exception {
        second.prepare();
        run.disturb(first, Disturbance.pause(first, second, this::runSecond));
        run.disturb(second, Disturbance.pause(second, first, this::runFirst).onlyInRecovery());
        if (first.start(firstCall)
                .awaitEnd(run.bench().patience(), Worker.CALL_TIMEOUT)
                .isEmpty()) {
            first.awaitReturn();
        }
        startSecond();
    }

    private synchronized void startSecond() throws NotRunnableException, InterruptedException {
        if (!secondStarted) {
            secondStarted = true;
            second.start(secondCall);
        }
    }

    private void runSecond() throws NotRunnableException, InterruptedException {
        startSecond();
        letRun(second, () -> secondPaused);
    }

    private void runFirst() throws InterruptedException {
        secondPaused = true;
        letRun(first, () -> false);
    }

    private void letRun(Worker worker, BooleanSupplier paused) throws InterruptedException {
        long before = worker.requestCount();
        // A client that opens in a new JVM takes longer than a blocked one is waited for.
        run.bench().patience().holds(MAX_PAUSE, new Callable<>() {
            private long seen = before;
            private long seenAt = System.nanoTime();

            @Override
            public Boolean call() {
                if (worker.requestCount() != seen) {
                    seen = worker.requestCount();
                    seenAt = System.nanoTime();
                }
                return worker.end().isPresent()
                        || paused.getAsBoolean()
                        || (seen > 0 && System.nanoTime() - seenAt > BLOCKED.toNanos());
            }
        });
    }
}
