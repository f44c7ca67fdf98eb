package quorumbook.labs.kit;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import quorumbook.labs.Patience;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Waited;
import quorumbook.labs.program.NotRunnableException;
import quorumbook.labs.text.Texts;

/** Compares what a {@link Worker} does with what is expected, records that, and ends the trial if they differ. */
final class WorkerExpectations {
    static final String BLOCKED = "still waiting";

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(50);

    private final Trial trial;
    private final Worker worker;
    private final WorkerReports reports;

    WorkerExpectations(Trial trial, Worker worker, WorkerReports reports) {
        this.trial = trial;
        this.worker = worker;
        this.reports = reports;
    }

    void awaitResult(Call next, Object expected) throws NotRunnableException, InterruptedException {
        Patience patience = trial.bench().patience();
        Predicate<Event.Called> isFinal = called ->
                called.end() != Event.CallEnd.RETURNED || called.value().equals(expected.toString());
        Event.Called called = worker.start(next).awaitUnrecorded();
        if (!isFinal.test(called)) {
            called = valueOf(trial.look(
                    patience,
                    Worker.REACTION_TIMEOUT,
                    () -> {
                        patience.pause(RETRY_INTERVAL, "the calls must not fill the history");
                        return worker.start(next).awaitUnrecorded();
                    },
                    isFinal));
        }
        trial.bench().note(called);
        trial.continueIf(called.end() == Event.CallEnd.RETURNED);
        compare(next.method() + "(…)", expected, called.value(), Optional.of(patience));
    }

    void awaitEqual(String subject, Callable<?> expected, Callable<?> actual, Duration timeout)
            throws InterruptedException {
        Patience patience = trial.bench().patience();
        Map.Entry<String, String> seen = valueOf(trial.look(
                patience,
                timeout,
                () -> Map.entry(expected.call().toString(), actual.call().toString()),
                pair -> pair.getKey().equals(pair.getValue())
                        || worker.failure().isPresent()));
        if (worker.failure().isPresent()) {
            worker.awaitReturn();
        }
        compare(subject, seen.getKey(), seen.getValue(), Optional.of(patience));
    }

    private static <T> T valueOf(Eventually.Sight<T> seen) {
        if (seen.failure().isPresent()) {
            Exception cause = seen.failure().get();
            throw cause instanceof RuntimeException unchecked
                    ? unchecked
                    : new ClusterException(Message.of("The lab could not read the cluster: {0}", cause), cause);
        }
        return seen.value();
    }

    void expectBlocked(Call call, long requestsBeforeCall) throws InterruptedException {
        trial.bench()
                .patience()
                .holds(
                        Worker.REACTION_TIMEOUT,
                        () -> worker.requestCount() > requestsBeforeCall
                                || worker.end().isPresent());
        trial.bench()
                .patience()
                .staysQuiet(Idle.MOMENT.multipliedBy(2), () -> worker.end().isPresent());
        if (worker.end().isPresent()) {
            worker.awaitReturn();
        }
        worker.expectThat(call.method() + "(…)", BLOCKED, worker.end().isPresent() ? "it has returned" : BLOCKED);
    }

    void awaitWatch(String path) throws InterruptedException {
        awaitEqual(
                Message.of("a watch on {0}", path),
                () -> "set",
                () -> worker.watches().contains(path) ? "set" : "no such watch is set",
                worker.requestCount() == 0 ? Worker.CALL_TIMEOUT : Worker.REACTION_TIMEOUT);
    }

    void awaitReportOf(String what, Callable<?> expected) throws InterruptedException {
        // The first report also waits for the JVM to start.
        Duration timeout = reports.isEmpty() && worker.end().isEmpty() ? Worker.CALL_TIMEOUT : Worker.REACTION_TIMEOUT;
        awaitEqual(
                Message.of("the last report(\"{0}\", …)", what),
                expected,
                () -> worker.lastReport(what).orElse(Texts.of("no such report")),
                timeout);
    }

    void compare(String subject, Object expected, String actual, Optional<Patience> wait) {
        boolean met = actual.equals(expected.toString());
        Optional<Waited> timeout = wait.filter(any -> !met).map(Patience::waited);
        trial.record(at -> new Event.Awaited(at, worker.name(), subject, expected.toString(), actual, timeout));
        trial.continueIf(met);
    }
}
