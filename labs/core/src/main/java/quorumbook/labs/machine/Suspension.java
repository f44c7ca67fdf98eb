package quorumbook.labs.machine;

import java.io.IOException;

/**
 * A child process whose threads are all suspended. Such a process cannot notice that this JVM has exited, so a watchdog shell or the
 * operating system kills it then, even if this JVM was killed.
 */
public sealed interface Suspension permits PosixSuspension, WindowsSuspension {
    static boolean isPossible() {
        return Platform.IS_WINDOWS ? WindowsSuspension.isPossible() : PosixSuspension.isPossible();
    }

    /** The name of the signal or system call that is used here. */
    static String mechanism() {
        return Platform.IS_WINDOWS ? "NtSuspendProcess" : "SIGSTOP";
    }

    /** Returns when the process is suspended or gone. */
    static Suspension of(Process process) throws IOException, InterruptedException {
        return Platform.IS_WINDOWS ? WindowsSuspension.of(process) : PosixSuspension.of(process);
    }

    /** Returns when the process runs again or is gone. Call it at most once; a suspended process can be killed without it. */
    void resume() throws IOException, InterruptedException;
}
