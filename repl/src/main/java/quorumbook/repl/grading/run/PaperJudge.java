package quorumbook.repl.grading.run;

import java.time.Duration;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import quorumbook.labs.cluster.JvmShutdown;

/**
 * Judges one paper at a time. If any check is unknown, it runs the paper once more on a new cluster. While an exercise that compares
 * timings runs, the other judges wait.
 */
public final class PaperJudge implements AutoCloseable {
    /** From an empty cluster to a verdict, beside the submission's own time. */
    private static final Duration OVERHEAD = Duration.ofMinutes(10);

    /** Shared by all jobs of this process. It is fair, so that a paper that must run alone gets its turn. */
    private static final ReadWriteLock MACHINE = new ReentrantReadWriteLock(true);

    private final Results results;
    private final Seat seat;
    private final BooleanSupplier stopped;

    /**
     * @param examiners creates an examiner with clusters of its own
     * @param timeout for one try, after which its examiner is replaced
     * @param stopped whether the caller has begun to stop
     */
    public PaperJudge(Results results, Supplier<Examining> examiners, Duration timeout, BooleanSupplier stopped) {
        this.results = results;
        this.seat = new Seat(examiners, timeout);
        this.stopped = stopped;
    }

    /** A timeout that no working examiner reaches, for submissions with that time limit. */
    public static Duration timeoutFor(Duration limit) {
        return limit.plus(OVERHEAD);
    }

    /** @throws InterruptedException also if the caller or the JVM began to stop meanwhile */
    public Tried judge(Paper paper) throws InterruptedException {
        // Also on the first try: a fail that another job's load has caused would not be tried again.
        Lock turn = results.lab(paper).comparesTimings() ? MACHINE.writeLock() : MACHINE.readLock();
        turn.lockInterruptibly();
        try {
            Tried first = attempt(paper, Seat.Ground.PROVED_CLEAN);
            return first.isWhole() ? first : attempt(paper, Seat.Ground.FRESH).after(first);
        } finally {
            turn.unlock();
        }
    }

    private Tried attempt(Paper paper, Seat.Ground ground) throws InterruptedException {
        boolean again = ground == Seat.Ground.FRESH;
        Tried tried;
        try {
            Examined examined = seat.examine(paper, ground);
            tried = Tried.judged(results.judged(paper, examined, again), examined);
        } catch (Seat.Breakdown e) {
            tried = Tried.troubled(results.troubled(paper, String.valueOf(e.getMessage()), again), e.getCause());
        }
        if (stopped.getAsBoolean() || JvmShutdown.hasBegun()) {
            // Stopping ends the servers, which may have changed the verdict.
            throw new InterruptedException("stopped while " + paper.learner() + " was being judged");
        }
        return tried;
    }

    /** Ends the examiner and its clusters. */
    @Override
    public void close() {
        seat.close();
    }
}
