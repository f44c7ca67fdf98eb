package quorumbook.repl.engine.tools;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.kit.Message;
import quorumbook.repl.engine.Output;

/** The consumers and programs that were started with {@code &}, by their numbers. */
public final class BackgroundJobs implements AutoCloseable {
    /** The limit is low because each job has its own JVM. */
    private static final int MAX_JOBS = 4;

    private static final Duration WAIT_AFTER_SCRIPT = Duration.ofSeconds(10);

    private final Output screen;

    /** Changed under this object's lock, and read without it. An ended job stays here while it has output that was not shown. */
    private final Map<Integer, BackgroundJob> jobs = new ConcurrentSkipListMap<>();

    private int lastNumber;

    public BackgroundJobs(Output screen) {
        this.screen = screen;
    }

    /**
     * Starts a job, and returns its number at once.
     *
     * @throws IllegalArgumentException if it cannot be started; the message is for the learner
     */
    public synchronized int start(String command, Function<Output, JobProcess> processFactory) {
        if (runningCommands().size() == MAX_JOBS) {
            throw new IllegalArgumentException(Message.of(
                    "At most {0} jobs can run at once. /jobs lists them, and /jobs stop ends them.", MAX_JOBS));
        }
        jobs.values().removeIf(job -> !job.isRunning() && !job.output().hasHiddenLines());
        BackgroundJob job = new BackgroundJob(lastNumber + 1, command, screen, processFactory);
        jobs.put(++lastNumber, job);
        job.start();
        return lastNumber;
    }

    /** If no job runs, gives the next job the number 1, so that a lesson's {@code kill %1} works each time. */
    public synchronized void reuseNumbers() {
        if (runningCommands().isEmpty()) {
            lastNumber = 0;
        }
    }

    /** The command of each job, in the order of their numbers. Any thread may call it, and it never blocks. */
    public Map<Integer, String> runningCommands() {
        Map<Integer, String> commands = new TreeMap<>();
        jobs.forEach((number, job) -> {
            if (job.isRunning()) {
                commands.put(number, job.command());
            }
        });
        return commands;
    }

    /** See {@link JobProcess#hasReturned}. Any thread may call it. */
    public boolean hasReturned(int number) {
        return Optional.ofNullable(jobs.get(number))
                .filter(BackgroundJob::hasReturned)
                .isPresent();
    }

    /** Shows the latest lines of each job that has printed more than there was room for. */
    public void showHiddenLines() {
        jobs.values().forEach(job -> job.output().showHiddenLines());
    }

    /** Stops that job, and returns whether it was running. */
    public synchronized boolean stop(int number) {
        Optional<BackgroundJob> job = Optional.ofNullable(jobs.get(number)).filter(BackgroundJob::isRunning);
        job.ifPresent(BackgroundJob::stop);
        return job.isPresent();
    }

    public synchronized void stopAll() {
        jobs.values().forEach(BackgroundJob::stop);
        jobs.clear();
    }

    /** Stops all jobs. If the input was a piped script, the jobs first get time to print the output that its last lines caused. */
    @Override
    public void close() {
        try {
            if (!screen.isAttended() && !runningCommands().isEmpty()) {
                Eventually.holds(WAIT_AFTER_SCRIPT, () -> runningCommands().isEmpty());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            stopAll();
        }
    }
}
