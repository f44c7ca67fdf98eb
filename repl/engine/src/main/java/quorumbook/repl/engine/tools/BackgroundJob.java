package quorumbook.repl.engine.tools;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.fault.ClientNetwork;
import quorumbook.labs.io.DaemonThreads;
import quorumbook.labs.kit.Message;
import quorumbook.labs.text.Texts;
import quorumbook.repl.engine.Output;
import quorumbook.repl.engine.jvm.ChildJvm;
import quorumbook.repl.engine.launch.KillReason;

/** One consumer or program that runs in the background, in its own JVM. */
public final class BackgroundJob {
    private static final long BETWEEN_INTERRUPTS_MILLIS = 100;

    private static final long EDIT_POLL_MILLIS = 300;
    private static final Duration JVM_TIMEOUT = Duration.ofSeconds(10);

    private final int number;
    private final String command;
    private final Output screen;
    private final JobOutput output;
    private final Function<Output, JobProcess> processFactory;
    private final JobProcess process;
    private volatile boolean isPaused;
    private volatile boolean wasKilled;
    private final Thread thread = DaemonThreads.factory("background-job").newThread(this::run);

    BackgroundJob(
            int number,
            String command,
            Output screen,
            JobListener listener,
            Function<Output, JobProcess> processFactory) {
        this.processFactory = processFactory;
        this.number = number;
        this.command = command;
        this.screen = screen;
        this.output = new JobOutput(number, screen, listener, System::nanoTime);
        this.process = processFactory.apply(output);
        process.network().ifPresent(network -> listener.connected(number, network));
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

    public boolean isRunning() {
        return thread.isAlive();
    }

    /** A new job with the same number and code. */
    BackgroundJob again(JobListener listener) {
        return new BackgroundJob(number, command, screen, listener, processFactory);
    }

    public Optional<ClientNetwork> network() {
        return process.network();
    }

    public boolean isPaused() {
        return isPaused;
    }

    Optional<Condition> fault() {
        if (!isRunning()) {
            return Optional.of(Condition.STOPPED).filter(any -> wasKilled);
        }
        return isPaused
                ? Optional.of(Condition.PAUSED)
                : network().filter(ClientNetwork::isIsolated).map(any -> Condition.ISOLATED);
    }

    boolean wasKilled() {
        return wasKilled;
    }

    /** Freezes the job's JVM, and returns when it is frozen. */
    public void pause() throws IOException, InterruptedException {
        jvm().pause();
        isPaused = true;
    }

    public void resume() throws IOException, InterruptedException {
        jvm().resume();
        isPaused = false;
    }

    /** Kills the job's JVM, so that it closes no session and runs no shutdown hook. */
    public void kill() throws InterruptedException {
        ChildJvm jvm = jvm();
        wasKilled = true;
        output.mute();
        jvm.killAndWait(KillReason.CLOSED);
        isPaused = false;
        stop();
    }

    private ChildJvm jvm() throws InterruptedException {
        Eventually.holds(JVM_TIMEOUT, () -> process.jvm().isPresent() || !isRunning());
        return process.jvm().orElseThrow(() -> new IllegalArgumentException(Message.of("Job {0} has ended.", number)));
    }

    /** Stops the job and waits until it has ended, even if this thread is interrupted. A job that does not react is killed. */
    public void stop() {
        if (isPaused) {
            // A frozen JVM cannot react, and must not act on its old state before it ends.
            isPaused = false;
            output.mute();
            process.jvm().ifPresent(jvm -> jvm.kill(KillReason.CLOSED));
        }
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
            if (!wasKilled) {
                screen.event(Message.of(
                        process.isOutdated()
                                ? "Job {0} has ended, because you have edited your program. Repeat its line to run the new version."
                                : "Job {0} has ended.",
                        number));
            }
        }
    }
}
