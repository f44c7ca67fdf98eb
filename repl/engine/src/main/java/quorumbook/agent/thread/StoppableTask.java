package quorumbook.agent.thread;

import java.util.concurrent.CountDownLatch;
import quorumbook.agent.protocol.Payload;
import quorumbook.agent.protocol.ReplyType;

/**
 * Runs a snippet or a tool on its own thread, so that stopping that thread at any instruction cannot harm the agent.
 */
@SuppressWarnings("this-escape") // The thread gets this::body, but is not started during construction.
public abstract class StoppableTask {
    private static final long STOP_INTERVAL_MILLIS = 50;

    private volatile byte[] reply = new byte[0];
    private volatile boolean stopping;
    // The group keeps the threads that the learner's code starts apart from ours.
    private final ThreadGroup group = new ThreadGroup("learner");
    private final Thread thread = new Thread(group, this::body, "main");
    private final CountDownLatch started = new CountDownLatch(1);

    /** Computes the reply on the task's thread. */
    protected abstract byte[] work() throws Exception;

    /** The reply if {@link #work} threw. */
    protected abstract byte[] failed(Throwable thrown);

    /** The reply if the thread was stopped. */
    protected byte[] stopped() {
        return Payload.of(ReplyType.STOPPED, "");
    }

    /** Asks the thread to end. It is called every 50 ms while the thread lives. */
    protected abstract void requestStop(Thread running, int times);

    /** Called when the thread has ended after a stop, before the reply is sent. */
    protected void afterStop() throws InterruptedException {}

    /** Runs to its end and returns the reply. */
    public final byte[] run(ClassLoader loader) throws InterruptedException {
        thread.setContextClassLoader(loader);
        thread.start();
        started.countDown();
        thread.join();
        if (stopping) {
            afterStop();
        }
        return reply.length > 0 ? reply : stopped();
    }

    protected final ThreadGroup group() {
        return group;
    }

    protected final boolean isStopping() {
        return stopping;
    }

    /** Returns at once, and calls {@link #requestStop} until the thread ends. */
    public final synchronized void stop() {
        if (stopping) {
            return;
        }
        stopping = true;
        Daemons.start("quorumbook-stop", this::requestStopUntilEnded);
    }

    private void requestStopUntilEnded() {
        try {
            started.await();
            for (int times = 0; thread.isAlive(); times++) {
                requestStop(thread, times);
                thread.join(STOP_INTERVAL_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void body() {
        try {
            reply = work();
        } catch (Throwable thrown) { // everything that the learner's code may throw is a result here
            reply = failed(thrown);
        }
    }
}
