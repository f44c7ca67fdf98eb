package quorumbook.labs.program;

/**
 * Starts programs as instances in one JVM, each with its own variables, threads and clients. An instance starts in milliseconds.
 * It cannot be paused, and {@link Program#kill} only stops its code: disconnect it first to make that a crash.
 */
public interface SharedJvm extends Programs, AutoCloseable {
    /**
     * Returns a view that starts all its workers in the same JVM as its first one. That first worker must outlive the others. Without this
     * view, a JVM that is full is usually replaced by a new one.
     */
    default Programs pinned() {
        return this;
    }

    /** Ends the JVM, with all of its instances. */
    @Override
    void close();
}
