package REPL;

import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

/**
 * Where a snippet looks, at each method entry and each jump back, whether it is to stop. On JDK 20 and later, which have
 * no {@code Thread.stop}, {@code LocalExecutionControl} weaves these calls into what JShell compiled; the name is its own.
 */
public final class $Cancel$ {
    private static final Set<Thread> STOPPED = new CopyOnWriteArraySet<>();

    private $Cancel$() {}

    /** From now on {@code thread} gets no further in woven code. */
    public static void stop(Thread thread) {
        STOPPED.removeIf(each -> !each.isAlive());
        STOPPED.add(thread);
    }

    /** For a thread of a pool or a client, which has left the stopped code and may run other code later. */
    public static void release(Thread thread) {
        STOPPED.remove(thread);
    }

    /** Called by woven code. */
    public static void stopCheck() {
        if (STOPPED.contains(Thread.currentThread())) {
            throw new Stop();
        }
    }

    /** Unwinds a snippet that was told to stop. */
    @SuppressWarnings("serial")
    public static final class Stop extends Error {
        private Stop() {
            super("stopped", null, false, false);
        }
    }
}
