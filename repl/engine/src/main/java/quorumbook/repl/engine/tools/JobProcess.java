package quorumbook.repl.engine.tools;

/** What a background job runs, in a JVM of its own. */
public interface JobProcess extends AutoCloseable {
    /** Returns when it has ended. */
    void run() throws InterruptedException;

    /** Asks it to end, as Ctrl-C does. Another thread calls this repeatedly. */
    void interrupt();

    /** Whether the learner has edited the program that it runs. */
    default boolean isOutdated() {
        return false;
    }

    @Override
    void close();
}
