package quorumbook.repl.cli;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import quorumbook.labs.io.DaemonThreads;
import quorumbook.repl.cli.terminal.ProgressScreen;
import quorumbook.repl.grading.batch.GradeListener;
import quorumbook.repl.grading.store.Progress;

/**
 * Shows a step of {@code grade} once the step has taken more than a second, with its elapsed time and any count of finished items. If the
 * output is not a terminal, further lines follow only every ten seconds. Thread-safe.
 */
final class StepProgress implements GradeListener.Step, AutoCloseable {
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration LINE_INTERVAL = Duration.ofSeconds(10);

    private final ProgressScreen screen;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.factory("quorumbook-progress"));
    private String step;
    private String count = "";
    private Optional<Duration> lastShownAt = Optional.empty();

    private StepProgress(ProgressScreen screen, String step) {
        this.screen = screen;
        this.step = step;
    }

    static <T> T during(ProgressScreen screen, String step, GradeListener.Work<T> work) throws IOException {
        StepProgress progress = new StepProgress(screen, step);
        long startNanos = System.nanoTime();
        Future<?> ticks = progress.timer.scheduleAtFixedRate(
                () -> progress.show(Duration.ofNanos(System.nanoTime() - startNanos)),
                TICK.toMillis(),
                TICK.toMillis(),
                TimeUnit.MILLISECONDS);
        try (progress) {
            return work.run(progress);
        } finally {
            ticks.cancel(false);
        }
    }

    @Override
    public synchronized Progress next(String nextStep) {
        step = nextStep;
        count = "";
        return this;
    }

    @Override
    public synchronized void reached(int done, int all) {
        count = ", " + done + " of " + all;
    }

    private synchronized void show(Duration took) {
        boolean isDue = screen.isRepainted()
                || lastShownAt
                        .filter(last -> took.minus(last).compareTo(LINE_INTERVAL) < 0)
                        .isEmpty();
        if (isDue && !timer.isShutdown()) {
            lastShownAt = Optional.of(took);
            screen.busy(step + count + ", " + GradeProgress.time(took));
        }
    }

    @Override
    public synchronized void close() {
        timer.shutdown();
        screen.idle();
    }
}
