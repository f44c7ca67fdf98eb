package quorumbook.labs;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.await.Pace;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.history.Waited;

/**
 * Waits for the learner's program with a timeout, and measures whether the machine gave it enough processor time.
 * Record a timeout together with {@link #waited}. Not thread-safe.
 */
public final class Patience {
    private static final int MOST_TIMES = 10;

    private final Supplier<Duration> own;
    private final Duration before;
    private final Pace pace;
    private BooleanSupplier cancelled = () -> false;

    private Patience(Supplier<Duration> own, Duration before, Pace pace) {
        this.own = own;
        this.before = before;
        this.pace = pace;
    }

    /**
     * Starts measuring now.
     *
     * @param own returns the CPU time that the learner's programs have used so far
     */
    public static Patience begin(Supplier<Duration> own) {
        return begin(own, Pace.start());
    }

    /** Like {@link #begin(Supplier)}, with the {@link Pace} that measures the machine's spare CPU time. */
    public static Patience begin(Supplier<Duration> own, Pace pace) {
        return new Patience(own, own.get(), pace);
    }

    /** Once the condition holds, each wait ends as if the thread had been interrupted. */
    Patience cancelledWhen(BooleanSupplier condition) {
        cancelled = condition;
        return this;
    }

    /** Like {@link Eventually#holds}, and measures the spare CPU time while it waits. */
    public boolean holds(Duration longest, Callable<Boolean> condition) throws InterruptedException {
        return look(longest, condition, Boolean::booleanValue).satisfied();
    }

    /** Like {@link Eventually#look(Duration, Callable, Predicate)}, and measures the spare CPU time while it waits. */
    public <T> Eventually.Sight<T> look(Duration longest, Callable<T> look, Predicate<? super T> satisfies)
            throws InterruptedException {
        return Eventually.look(
                longest,
                () -> {
                    if (cancelled.getAsBoolean()) {
                        throw new InterruptedException("The case was cancelled.");
                    }
                    goesOn();
                    return look.call();
                },
                satisfies);
    }

    /**
     * Waits to confirm that something does not happen. The wait lasts {@code least}, and up to ten times as long while the machine is too
     * busy for the program to have acted. So a quiet period that favours the learner is as reliable as a timeout that counts against them,
     * and a program gains nothing by overloading the machine itself.
     *
     * @param broken whether the unwanted thing has happened, which ends the wait
     * @return the measurement to record with the result
     */
    public Waited quiet(Duration least, Callable<Boolean> broken) throws InterruptedException {
        boolean noise = holds(least, broken);
        pace.sample();
        for (int times = 1;
                !noise && times < MOST_TIMES && silence(least).doubt().isPresent();
                times++) {
            noise = holds(least, broken);
            pace.sample();
        }
        return noise ? measured() : silence(least);
    }

    /**
     * Like {@link #quiet}, for a quiet period that counts in the program's favour. Returns whether nothing happened.
     *
     * @throws ClusterException if the program was starved of CPU all that time, so that the quiet period proves nothing
     */
    public boolean staysQuiet(Duration least, Callable<Boolean> broken) throws InterruptedException {
        Waited waited = quiet(least, broken);
        if (holds(Duration.ZERO, broken)) {
            return false;
        }
        waited.doubt().ifPresent(doubt -> {
            throw new ClusterException(doubt);
        });
        return true;
    }

    /** Like {@link Eventually#pause}, but ends early if the case is cancelled. */
    public void pause(Duration duration, String why) throws InterruptedException {
        holds(duration, () -> false);
    }

    /** Pauses so that the learner's program has time to act. On a machine that is starved of CPU the pause grows, as in {@link #quiet}. */
    public Waited pauseForProgram(Duration least, String why) throws InterruptedException {
        return quiet(least, () -> false);
    }

    private Waited silence(Duration least) {
        Waited all = measured();
        return new Waited(Math.min(all.millis(), least.toMillis()), all.sparedMillis(), 0, all.processors());
    }

    /** Samples the spare CPU time if a sample is due. Call it repeatedly in a wait that does not use the methods of this class. */
    public void goesOn() {
        pace.goOn();
    }

    /** The time since {@link #begin}, and how much CPU time was available during it. */
    public Waited waited() {
        pace.sample();
        return measured();
    }

    private Waited measured() {
        Duration used = own.get().minus(before);
        return new Waited(
                pace.time().toMillis(),
                pace.spared().toMillis(),
                Math.max(0, used.toMillis()),
                Runtime.getRuntime().availableProcessors());
    }
}
