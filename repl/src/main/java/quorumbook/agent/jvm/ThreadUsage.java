package quorumbook.agent.jvm;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import quorumbook.agent.instrument.PortableCalls;

/** Counts the threads that this JVM needs in a sandbox, also when it runs outside one, and tells once when they are too many. */
final class ThreadUsage {
    /** A sandbox allows 200, which include the JVM's internal threads. */
    private static final int MAX_THREADS = 180;

    /** In a sandbox, a {@code TunnelStream} has one for each direction. */
    private static final int THREADS_PER_CONNECTION = 2;

    private static final int SAMPLE_MILLIS = 200;
    private static final int FILE_TYPE = 0xF000;
    private static final int SOCKET = 0xC000;

    private final Runnable onExceeded;
    private final CountDownLatch exceeded = new CountDownLatch(1);

    ThreadUsage(Runnable onExceeded) {
        this.onExceeded = onExceeded;
    }

    /** Call it on a thread of the agent's, whose group contains those of the learner's code. */
    static long now() {
        boolean isSandboxed = System.getProperty(PortableCalls.PID) != null;
        return Thread.activeCount() + (isSandboxed ? 0 : THREADS_PER_CONNECTION * sockets());
    }

    void sampleUntilExceeded() {
        try {
            while (!exceeded.await(SAMPLE_MILLIS, TimeUnit.MILLISECONDS)) {
                sample();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (OutOfMemoryError e) {
            // The learner's code has filled the heap, and gets its own error.
            return;
        }
    }

    synchronized void sample() {
        if (exceeded.getCount() > 0 && now() > MAX_THREADS) {
            exceeded.countDown();
            onExceeded.run();
        }
    }

    /** Always 0 on Windows, which has no such folder. */
    private static long sockets() {
        File[] open = new File("/dev/fd").listFiles();
        return open == null ? 0 : Stream.of(open).filter(ThreadUsage::isSocket).count();
    }

    private static boolean isSocket(File descriptor) {
        try {
            return !descriptor.isFile()
                    && ((int) Files.getAttribute(descriptor.toPath(), "unix:mode") & FILE_TYPE) == SOCKET;
        } catch (IOException | UnsupportedOperationException e) {
            // It was closed meanwhile.
            return false;
        }
    }
}
