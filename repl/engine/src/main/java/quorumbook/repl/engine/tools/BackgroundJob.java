package quorumbook.repl.engine.tools;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.stream.Collectors;
import quorumbook.agent.protocol.Notice;
import quorumbook.labs.io.DaemonThreads;
import quorumbook.labs.kit.Message;
import quorumbook.labs.text.Texts;
import quorumbook.repl.engine.Output;

/** One consumer or program in a JVM of its own. Its output is shown in whole lines, after the job's number. */
final class BackgroundJob {
    private static final long BETWEEN_INTERRUPTS_MILLIS = 100;

    private static final long BETWEEN_LOOKS_MILLIS = 300;

    private final int number;
    private final String command;
    private final Output screen;
    private final Output output = new NumberedOutput();
    private final JobProcess process;
    private final Thread thread = DaemonThreads.factory("background-job").newThread(this::run);

    BackgroundJob(int number, String command, Output screen, Function<Output, JobProcess> opening) {
        this.number = number;
        this.command = command;
        this.screen = screen;
        this.process = opening.apply(output);
    }

    void start() {
        thread.start();
        DaemonThreads.start("background-job-edits", this::stopAfterEdit);
    }

    /** Any editor may save the file at any time. */
    private void stopAfterEdit() {
        try {
            while (thread.isAlive() && !process.isOutdated()) {
                thread.join(BETWEEN_LOOKS_MILLIS);
            }
            stop();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    String command() {
        return command;
    }

    boolean isRunning() {
        return thread.isAlive();
    }

    /** Returns when the job has ended, also on an interrupted thread. One that does not react is killed. */
    void stop() {
        boolean interrupted = false;
        // Repeatedly, because a tool that is still starting cannot be interrupted.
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
            output.err(Texts.of("{0}\n", e.getMessage()));
        } finally {
            synchronized (this) {
                process.close();
            }
            screen.event(Message.of(
                    process.isOutdated()
                            ? "Job {0} has ended, because you have edited your program. Repeat its line to run the new version."
                            : "Job {0} has ended.",
                    number));
        }
    }

    private final class NumberedOutput implements Output {
        private static final int LONGEST_LINE = 1 << 16;

        /** A job ends as a whole, so nothing of it is used again. */
        private static final List<String> ONLY_FOR_THE_PROMPT =
                List.of(Notice.FIELDS_RESET.template(), Notice.CLIENTS_CLOSED.template());

        private static final int MAX_REPEATS = 3;
        private static final long REPEAT_NANOS = Duration.ofSeconds(2).toNanos();

        private final StringBuilder partialLine = new StringBuilder();
        private String lastEvent = "";
        private long lastEventNanos;
        private long repeats;

        @Override
        public synchronized void out(String text) {
            partialLine.append(text);
            int end = partialLine.length() > LONGEST_LINE ? partialLine.length() : partialLine.lastIndexOf("\n") + 1;
            if (end > 0) {
                screen.out(numbered(partialLine.substring(0, end)));
                partialLine.delete(0, end);
            }
        }

        @Override
        public void err(String text) {
            // Splitting a message of ours into lines would lose its template.
            screen.err(text.matches(".*\n") ? Texts.of("[{0}] {1}", number, text) : numbered(text));
        }

        private String numbered(String lines) {
            return lines.lines().map(each -> "[" + number + "] " + each + "\n").collect(Collectors.joining());
        }

        /** Many programs read a line only to keep running, so it waits until the job is stopped. */
        @Override
        public Optional<String> line(String prompt) {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return Optional.empty();
        }

        /** A job can always be stopped, so it needs no timeout. */
        @Override
        public boolean isAttended() {
            return true;
        }

        /** A leader reports the same token ten times a second, which would leave no room to type. */
        @Override
        public synchronized void event(String sentence) {
            if (ONLY_FOR_THE_PROMPT.contains(sentence)) {
                return;
            }
            boolean isRepeat = sentence.equals(lastEvent) && System.nanoTime() - lastEventNanos < REPEAT_NANOS;
            repeats = isRepeat ? repeats + 1 : 0;
            lastEvent = sentence;
            lastEventNanos = System.nanoTime();
            if (repeats < MAX_REPEATS) {
                screen.event(Texts.of("[{0}] {1}", number, sentence));
            } else if (repeats == MAX_REPEATS) {
                screen.event(Texts.of("[{0}] Further repeats of this line are not shown.", number));
            }
        }
    }
}
