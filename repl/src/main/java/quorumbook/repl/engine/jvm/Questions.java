package quorumbook.repl.engine.jvm;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * What one client asks a ZooKeeper server. The server takes as much as it is sent, and keeps in its small memory all answers that
 * nobody has read yet. So a request waits here while too many before it are unanswered.
 */
final class Questions extends FilterOutputStream {
    /** More than keep a server busy, and few enough if each answer has a megabyte. */
    static final int MOST_OPEN = 32;

    /** Then it goes on all the same: a server that stands still is no reason for its clients to fall silent. */
    private static final long PATIENCE_MILLIS = 1_000;

    private final Lengths requests = new Lengths();
    private final Semaphore free = new Semaphore(MOST_OPEN);

    Questions(OutputStream server) {
        super(server);
    }

    /** One of them is; who tells of a notification, which nobody has asked for, does no harm. */
    void answered() {
        if (free.availablePermits() < MOST_OPEN) {
            free.release();
        }
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        int end = from + length;
        int written = from;
        int at = from;
        while (at < end) {
            if (requests.isBetween() && !free.tryAcquire()) {
                out.write(bytes, written, at - written);
                written = at;
                await();
            }
            at += requests.take(bytes, at, end);
        }
        out.write(bytes, written, end - written);
    }

    private void await() throws IOException {
        try {
            boolean unused = free.tryAcquire(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while a server has to answer");
        }
    }
}
