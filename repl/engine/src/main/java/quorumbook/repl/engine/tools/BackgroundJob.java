package quorumbook.repl.engine.tools;

import java.io.UncheckedIOException;
import java.util.function.Function;
import quorumbook.labs.io.DaemonThreads;
import quorumbook.labs.kit.Message;
import quorumbook.labs.text.Texts;
import quorumbook.repl.engine.Output;

/** One consumer or program that runs in the background, in its own JVM. */
final class BackgroundJob {
    private static final long BETWEEN_INTERRUPTS_MILLIS = 100;

    private static final long EDIT_POLL_MILLIS = 300;

    private final int number;
    private final String command;
    private final Output screen;
    private final JobOutput output;
    private final JobProcess process;
    private final Thread thread = DaemonThreads.factory("background-job").newThread(this::run);

    BackgroundJob(int number, String command, Output screen, Function<Output, JobProcess> processFactory) {
        this.number = number;
        this.command = command;
        this.screen = screen;
        this.output = new JobOutput(number, screen, System::nanoTime);
        this.process = processFactory.apply(output);
    }

    void start() {
        thread.start();
        DaemonThreads.start("background-job-edits", this::stopAfterEdit);
    }

    /** Polls the program's file, because any editor may save it at any time, and stops the job when the file has changed. */
    private void stopAfterEdit() {
        try {
            while (thread.isAlive() && !process.isOutdated()) {
                thread.join(EDIT_POLL_MILLIS);
            }
            stop();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    String command() {
        return command;
    }

    JobOutput output() {
        return output;
    }

    boolean hasReturned() {
        return process.hasReturned();
    }

    boolean isRunning() {
        return thread.isAlive();
    }

    /** Stops the job and waits until it has ended, even if this thread is interrupted. A job that does not react is killed. */
    void stop() {
        boolean interrupted = false;
        // Interrupt repeatedly, because a tool that is still starting cannot be interrupted.
        while (thread.isAlive()) {
            synchronized (this) {
                process.interrupt();
            }
            try {
                thread.join(BETWEEN_INTERRUPTS_MILLIS);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            process.run();
        } catch (IllegalArgumentException | UncheckedIOException | InterruptedException e) {
            output.failure(Texts.of("{0}\n", e.getMessage()));
        } finally {
            synchronized (this) {
                process.close();
            }
            output.end();
            screen.event(Message.of(
                    process.isOutdated()
                            ? "Job {0} has ended, because you have edited your program. Repeat its line to run the new version."
                            : "Job {0} has ended.",
                    number));
        }
    }
}
