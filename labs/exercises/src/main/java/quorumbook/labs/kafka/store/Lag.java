package quorumbook.labs.kafka.store;

import java.time.Duration;
import java.util.List;
import quorumbook.labs.fault.ConsumerLag;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.ConcurrentCalls;
import quorumbook.labs.kit.Idle;
import quorumbook.labs.kit.Worker;

/** One copy gets no records from any broker, while its writes still arrive. */
final class Lag {
    /** With the wait in {@link #finish}, this makes the three seconds of the lessons. */
    static final Duration LONG = Duration.ofMillis(2500);

    private final Case run;
    private final Worker copy;
    private final List<ConsumerLag> links;
    private boolean ended;

    private Lag(Case run, Worker copy) {
        this.run = run;
        this.copy = copy;
        this.links = StoreProject.brokers(run.bench()).stream()
                .map(broker -> copy.link(broker.id()).lag())
                .toList();
    }

    static Lag begin(Case run, Worker copy) throws Exception {
        Lag lag = new Lag(run, copy);
        run.faultStep(
                "{0} lags: its consumers get no records", () -> lag.links.forEach(ConsumerLag::begin), copy.name());
        return lag;
    }

    static void refuseNextFetch(Case run, Worker copy) throws Exception {
        Lag lag = new Lag(run, copy);
        run.faultStep(
                "the broker refuses one fetch of {0}, so poll throws",
                () -> lag.links.forEach(ConsumerLag::refuseNext), copy.name());
    }

    /** Afterwards, new records need another fetch. A program that polls only during a call may not be fetching at all. */
    void awaitFetch() throws InterruptedException {
        // A copy that is starting has to create its clients first.
        run.bench()
                .patience()
                .holds(Worker.REACTION_TIMEOUT, () -> hasFetched() || copy.end().isPresent());
        run.bench().patience().quiet(Store.HOLD, this::hasFetched);
    }

    private boolean hasFetched() {
        return links.stream().anyMatch(link -> link.heldReplies() > 0);
    }

    /** Whether the copy's current call ends in that time. Only a moment of it grows on a busy machine, since calls may have timeouts. */
    boolean callEndsWithin(Duration time) throws InterruptedException {
        copy.awaitEnd(run.bench().patience(), time.minus(Idle.MOMENT));
        run.bench().patience().quiet(Idle.MOMENT, () -> copy.end().isPresent());
        return copy.end().isPresent();
    }

    /** Returns the result of a call on the copy. If the call waits for records, the lag ends. */
    String finish(ConcurrentCalls<StoreCall>.Started call) throws Exception {
        return finishAfter(Store.HOLD, call);
    }

    /** The same, but the lag continues for so long. */
    String finishAfter(Duration time, ConcurrentCalls<StoreCall>.Started call) throws Exception {
        if (!callEndsWithin(time)) {
            end();
        }
        return call.awaitReturn();
    }

    /** The same, but the lag lasts as long as the task allows, so that a call that gives up earlier is found. */
    String finishLate(ConcurrentCalls<StoreCall>.Started call) throws Exception {
        return callEndsWithin(LONG) ? call.awaitReturn() : finish(call);
    }

    void advance() throws Exception {
        run.step("{0} gets the records of one fetch", () -> links.forEach(ConsumerLag::advance), copy.name());
    }

    void end() throws Exception {
        if (!ended) {
            ended = true;
            run.faultStep("{0} gets records again", () -> links.forEach(ConsumerLag::end), copy.name());
        }
    }
}
