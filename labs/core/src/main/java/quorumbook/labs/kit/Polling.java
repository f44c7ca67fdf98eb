package quorumbook.labs.kit;

import static quorumbook.labs.kit.Verdicts.pass;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import quorumbook.labs.Patience;
import quorumbook.labs.Verdict;
import quorumbook.labs.fault.ClientLink;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.history.Sentence;
import quorumbook.labs.history.Waited;
import quorumbook.labs.search.inject.Convergence;
import quorumbook.labs.worker.Timeouts;

/** Detects whether a program sends requests while nothing changes. */
public final class Polling {
    static final String NO_REQUESTS = "your program sends no requests";
    static final String USES_A_WATCH = "your program learns of changes from a watch";

    /** The quiet period to wait for. It is longer than the interval of a program that polls once a second. */
    public static final Duration SILENCE = Timeouts.SILENCE;

    /** The quiet period for a search, which can do other work meanwhile. It is long enough to detect polling every five seconds. */
    public static final Duration LONG_SILENCE = Duration.ofMillis(5500);

    /** The number of requests that came although nothing changed. */
    public static final Note<Long> REQUESTS = Note.number("requests-in-silence");

    /** The limit on the wait for a quiet period, in periods. A request restarts the period, because the program may have work left. */
    private static final int MAX_QUIET_PERIODS = 6;

    /**
     * The result of waiting for a quiet period.
     *
     * @param before the number of requests when the period began
     * @param during the number of requests that were sent although nothing changed
     */
    public record Result(long before, long during, Waited waited) {
        public boolean isPolling() {
            return during > 0 && waited.doubt().isEmpty();
        }

        public void record(Trial trial) {
            trial.note(REQUESTS, during, Optional.of(waited));
        }
    }

    private Polling() {}

    /** Waits until the link has carried no request for {@code silence}. Stops after six times that long, or once {@code giveUp} is true. */
    public static Result listen(Trial trial, ClientLink link, Duration silence, BooleanSupplier giveUp)
            throws InterruptedException {
        Patience overallWait = trial.bench().patience();
        long first = link.requests();
        long end = System.nanoTime() + silence.multipliedBy(MAX_QUIET_PERIODS).toNanos();
        do {
            long from = link.requests();
            Waited quiet = trial.bench().patience().quiet(silence, () -> link.requests() != from);
            if (link.requests() == from) {
                return new Result(from, 0, quiet);
            }
            overallWait.goesOn();
        } while (System.nanoTime() < end && !giveUp.getAsBoolean());
        return new Result(first, link.requests() - first, overallWait.waited());
    }

    /**
     * Waits for a quiet period of the worker, and records the result for {@link #isAbsent}.
     *
     * @deprecated use {@link #expectNone(Case, Worker)}
     */
    @Deprecated
    public static void listen(Trial trial, Worker worker) throws InterruptedException {
        listen(trial, worker.link(), SILENCE, () -> false).record(trial);
    }

    /**
     * Judges what {@link #listen(Trial, Worker)} has recorded: no request came in 1.5 s.
     *
     * @deprecated use {@link #expectNone(Case, Worker)}
     */
    @Deprecated
    public static Verdict isAbsent(Evidence evidence) {
        return evidence.get(REQUESTS) > 0
                ? evidence.expected("no requests while nothing changes")
                        .at(REQUESTS)
                        .actual("your program keeps sending requests; wait for a watch instead")
                : evidence.unlessStarved(REQUESTS, pass("no requests while nothing changed"));
    }

    /**
     * Fails the case unless the worker has set a watch, and then sends no request for {@link #LONG_SILENCE}, which is 5.5 s.
     * One late group of requests is allowed, since the last change may have left the program some work.
     */
    public static void expectNone(Case run, Worker worker) throws Exception {
        run.settle();
        expectWatch(run, worker);
        run.describe("nothing changes from now on");
        for (int attempt = 0; attempt < 2; attempt++) {
            long before = worker.requestCount();
            if (run.bench().patience().staysQuiet(LONG_SILENCE, () -> worker.requestCount() != before)) {
                return;
            }
            run.pauseForProgram(attempt == 0 ? SILENCE : Idle.MOMENT, "late requests end");
        }
        run.violated(
                Sentence.of(NO_REQUESTS),
                Sentence.of("it keeps sending requests; wait for a watch instead"),
                Optional.empty());
    }

    /**
     * Like {@link #expectNone(Case, Worker)}, but {@code claim} also fails unless {@code report(what, …)} keeps its value for the whole
     * period. The value may change once and change back. Use this after {@link Case#converge}, which watches a report only briefly.
     */
    public static void expectNone(Case run, Worker worker, String what, Claim claim) throws Exception {
        Optional<String> value = worker.lastReport(what);
        int changes = worker.reportChanges(what);
        expectNone(run, worker);
        if (worker.reportChanges(what) > changes + 2 || !worker.lastReport(what).equals(value)) {
            run.charge(claim, () -> new Convergence(run.runtime()).fail(value.orElse(""), Optional.empty()));
        }
    }

    /** Fails the case unless the worker has set a watch. Call it early, because a program that polls makes every case slow. */
    public static void expectWatch(Case run, Worker worker) throws Exception {
        run.await(
                Worker.REACTION_TIMEOUT,
                () -> run.requests(worker).stream().anyMatch(Event.Requested::watch),
                Boolean::booleanValue,
                USES_A_WATCH,
                "none of its requests has set a watch");
    }
}
