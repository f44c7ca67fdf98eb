package quorumbook.repl.engine.tools;

import java.util.Optional;
import quorumbook.labs.fault.ClientNetwork;
import quorumbook.repl.engine.jvm.ChildJvm;

/** The program or tool that a background job runs, in its own JVM. */
public interface JobProcess extends AutoCloseable {
    /** Runs the process, and returns when it has ended. */
    void run() throws InterruptedException;

    /** Asks the process to stop, as Ctrl-C does. Another thread calls this repeatedly. */
    void interrupt();

    /** The job's JVM. Empty until it has been started. */
    Optional<ChildJvm> jvm();

    /** The job's own way to the servers. Only the playground's jobs have one. */
    default Optional<ClientNetwork> network() {
        return Optional.empty();
    }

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
