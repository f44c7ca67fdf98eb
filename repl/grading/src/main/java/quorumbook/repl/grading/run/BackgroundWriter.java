package quorumbook.repl.grading.run;

/**
 * Stores each result on a background thread while the next task is graded, so that a slow disk does not delay grading. That thread is never
 * interrupted, so a write always completes. Not thread-safe.
 */
final class BackgroundWriter implements AutoCloseable {
    private Thread lastWrite = new Thread();

    /** Waits for the previous write to finish, and starts the given write. */
    void submit(Runnable write) throws InterruptedException {
        lastWrite.join();
        lastWrite = new Thread(write, "quorumbook-keeper");
        lastWrite.start();
    }

    /** Waits for the last write to finish, even if the calling thread is interrupted. */
    @Override
    public void close() {
        boolean interrupted = false;
        while (lastWrite.isAlive()) {
            try {
                lastWrite.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
