package quorumbook.labs.cluster.container;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import quorumbook.labs.await.Cause;
import quorumbook.labs.await.Patient;
import quorumbook.labs.cluster.ClusterException;

/**
 * Protects Docker operations that would leak a network or a container if they were aborted. They ignore interrupts, the JVM's shutdown
 * waits for them, and no new one begins after that.
 */
final class ShutdownGuard {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    /** Each running operation holds one permit. The shutdown hook acquires all permits, and never releases them. */
    private static final Semaphore LEAVES = new Semaphore(Integer.MAX_VALUE);

    static {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(ShutdownGuard::end, "containers-halfway"));
        } catch (IllegalStateException e) {
            // The JVM is already shutting down.
            LEAVES.drainPermits();
        }
    }

    private ShutdownGuard() {}

    /**
     * Runs the work uninterruptibly, and makes the JVM's shutdown wait for it. Several threads may call this at once.
     *
     * @throws ClusterException if the JVM is shutting down
     */
    static <T> T never(Supplier<T> work) {
        if (!LEAVES.tryAcquire()) {
            throw new ClusterException("The workbook is closing.");
        }
        try {
            return undisturbed(work);
        } finally {
            LEAVES.release();
        }
    }

    /** Runs the work even during shutdown. If the caller is interrupted, it still waits, and its interrupt flag stays set. */
    static <T> T undisturbed(Supplier<T> work) {
        FutureTask<T> task = new FutureTask<>(work::get);
        Engine.daemons("containers-undisturbed").newThread(task).start();
        try {
            return Patient.get(task);
        } catch (ExecutionException e) {
            throw Cause.of(e) instanceof RuntimeException failure ? failure : new IllegalStateException(e);
        }
    }

    /** Waits for the running operations. If one exceeds the timeout, the next run removes its leftovers. */
    private static void end() {
        try {
            boolean unused = LEAVES.tryAcquire(Integer.MAX_VALUE, PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
