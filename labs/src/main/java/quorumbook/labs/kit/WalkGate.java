package quorumbook.labs.kit;

import java.util.HashSet;
import java.util.Set;

/** Holds the requests of a case's workers in their proxies, so that a {@link Walk} can act between two of them. It begins open. */
final class WalkGate {
    // Guarded by this.
    private final Set<String> paused = new HashSet<>();
    private final Set<String> killed = new HashSet<>();
    private final Set<String> reports = new HashSet<>();
    private final Set<Object> unanswered = new HashSet<>();
    private boolean open = true;
    private int permits;

    /** Blocks until the request may go on. Run the result when the server has answered it. */
    synchronized Runnable enter(String worker) {
        try {
            while (!killed.contains(worker) && (paused.contains(worker) || (!open && permits == 0))) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return () -> {};
        }
        if (open || killed.contains(worker)) {
            return () -> {};
        }
        Object request = new Object();
        permits--;
        unanswered.add(request);
        return () -> answered(request);
    }

    private synchronized void answered(Object request) {
        unanswered.remove(request);
    }

    /** Lets so many requests through, and holds the later ones. */
    synchronized void allow(int requests) {
        open = false;
        permits = requests;
        unanswered.clear();
        notifyAll();
    }

    synchronized boolean hasPermits() {
        return permits > 0;
    }

    synchronized boolean awaitsAReply() {
        return !unanswered.isEmpty();
    }

    /** What is left in its closed connections must not use up permits. */
    synchronized void killed(String worker) {
        killed.add(worker);
        notifyAll();
    }

    synchronized void open() {
        open = true;
        notifyAll();
    }

    synchronized void pause(String worker) {
        paused.add(worker);
    }

    synchronized void resume(String worker) {
        paused.remove(worker);
        notifyAll();
    }

    synchronized boolean isPaused(String worker) {
        return paused.contains(worker);
    }

    synchronized void countReports(String what) {
        reports.add(what);
    }

    synchronized boolean countsReports(String what) {
        return reports.contains(what);
    }

    /** Leaves no thread of a proxy blocked. */
    synchronized void releaseAll() {
        paused.clear();
        open();
    }
}
