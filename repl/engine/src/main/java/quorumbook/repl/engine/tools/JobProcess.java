package quorumbook.repl.engine.tools;

/** The program or tool that a background job runs, in its own JVM. */
public interface JobProcess extends AutoCloseable {
    /** Runs the process, and returns when it has ended. */
    void run() throws InterruptedException;

    /** Asks the process to stop, as Ctrl-C does. Another thread calls this repeatedly. */
    void interrupt();

    /** Whether the learner has edited the program that this process runs. */
    default boolean isOutdated() {
        return false;
    }

    /** Whether the job's call has returned, although the job goes on for the sake of its session or threads. */
    default boolean hasReturned() {
        return false;
    }

    @Override
    void close();
}
