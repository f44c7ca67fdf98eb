package quorumbook.labs.io;

import java.util.concurrent.ThreadFactory;

/** Named threads that do not keep the JVM alive. Code that runs in a learner's or a server's JVM cannot use this class. */
public final class DaemonThreads {
    private DaemonThreads() {}

    public static Thread start(String name, Runnable work) {
        Thread thread = unstarted(name, work);
        thread.start();
        return thread;
    }

    public static Thread unstarted(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        return thread;
    }

    public static ThreadFactory factory(String name) {
        return work -> unstarted(name, work);
    }
}
