package quorumbook.repl.workbook.web;

import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** Suspends the page's requests to the servers while a check runs, because checks count connections and measure time. */
final class RequestGate {
    private final ReadWriteLock lock = new ReentrantReadWriteLock();
    private volatile boolean closed;

    /** Work that may block, and may fail because a server is down. */
    @FunctionalInterface
    interface Poll {
        void run() throws Exception;
    }

    /** Runs the poll, or skips it if the gate is closed. */
    void runIfOpen(Poll poll) throws Exception {
        lock.readLock().lockInterruptibly();
        try {
            if (!closed) {
                poll.run();
            }
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Closes the gate, and waits until no poll is running. */
    void close() throws InterruptedException {
        closed = true;
        lock.writeLock().lockInterruptibly();
        lock.writeLock().unlock();
    }

    void open() {
        closed = false;
    }

    boolean isClosed() {
        return closed;
    }
}
