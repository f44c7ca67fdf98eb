package quorumbook.agent.thread;

import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedTransferQueue;

/** Runs tasks one after the other on a thread named {@code main}. After {@link #end}, the next task gets a new thread. */
public final class TaskThread {
    /** For the statements of a prompt or a submission, so that one can release the lock that another has taken. */
    public static final TaskThread SHARED = new TaskThread();

    private static final Runnable END = () -> {};

    private Optional<Loop> current = Optional.empty();

    private record Loop(Thread thread, BlockingQueue<Runnable> tasks) {}

    /** Returns the thread that runs the task. */
    synchronized Thread execute(Runnable task) {
        Loop loop = current.filter(each -> each.thread().isAlive()).orElseGet(TaskThread::start);
        current = Optional.of(loop);
        loop.tasks().add(task);
        return loop.thread();
    }

    /** Lets the thread end when its task has returned. */
    public synchronized void end() {
        current.ifPresent(loop -> loop.tasks().add(END));
        current = Optional.empty();
    }

    private static Loop start() {
        // This queue has no lock that a thread could keep when it is stopped by force.
        BlockingQueue<Runnable> tasks = new LinkedTransferQueue<>();
        // The group keeps the threads that the learner's code starts apart from ours.
        Thread thread = new Thread(new ThreadGroup("learner"), () -> runAll(tasks), "main");
        thread.start();
        return new Loop(thread, tasks);
    }

    private static void runAll(BlockingQueue<Runnable> tasks) {
        while (true) {
            try {
                Runnable task = tasks.take();
                if (task.equals(END)) {
                    return;
                }
                // An interrupt that one statement or its stop leaves behind must not fail the next.
                var unused = Thread.interrupted();
                task.run();
            } catch (InterruptedException ignored) {
                // There is no task to interrupt.
            }
        }
    }
}
