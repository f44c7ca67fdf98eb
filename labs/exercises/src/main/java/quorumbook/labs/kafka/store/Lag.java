package quorumbook.labs.kafka.store;

import java.time.Duration;
import java.util.List;
import quorumbook.labs.fault.ConsumerLag;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.ConcurrentCalls;
import quorumbook.labs.kit.Idle;
import quorumbook.labs.kit.Worker;

/** A fault in which one instance of the learner's store receives no records, while its writes still reach the brokers. */
final class Lag {
    /** Together with the wait in {@link #awaitResult}, this adds up to the three seconds that the lessons announce. */
    static final Duration LONG_LAG = Duration.ofMillis(2500);

    private final Case run;
    private final Worker instance;
    private final List<ConsumerLag> links;
    private boolean ended;

    private Lag(Case run, Worker instance) {
        this.run = run;
        this.instance = instance;
        this.links = StoreProject.brokers(run.bench()).stream()
                .map(broker -> instance.link(broker.id()).lag())
                .toList();
    }

    static Lag begin(Case run, Worker instance) throws Exception {
        Lag lag = new Lag(run, instance);
        run.faultStep(
                "{0} lags: its consumers get no records", () -> lag.links.forEach(ConsumerLag::begin), instance.name());
        return lag;
    }

    static void refuseNextFetch(Case run, Worker instance) throws Exception {
        Lag lag = new Lag(run, instance);
        run.faultStep(
                "the broker refuses one fetch of {0}, so poll throws",
                () -> lag.links.forEach(ConsumerLag::refuseNext), instance.name());
    }

    /**
     * Waits for a limited time until the proxy holds back a fetch reply, so that later records need another fetch. That may never happen,
     * because a program may poll only during a call.
     */
    void awaitFetch() throws InterruptedException {
        // An instance that is starting has to create its clients first.
        run.bench()
                .patience()
                .holds(
                        Worker.REACTION_TIMEOUT,
                        () -> hasFetched() || instance.end().isPresent());
        run.bench().patience().quiet(Store.HOLD, this::hasFetched);
    }

    private boolean hasFetched() {
        return links.stream().anyMatch(link -> link.heldReplies() > 0);
    }

    /**
     * Whether the current call ends within this time. Only the final {@link Idle#MOMENT} of the wait is extended on a busy machine, since
     * the program's calls may have timeouts.
     */
    boolean callEndsWithin(Duration time) throws InterruptedException {
        instance.awaitEnd(run.bench().patience(), time.minus(Idle.MOMENT));
        run.bench().patience().quiet(Idle.MOMENT, () -> instance.end().isPresent());
        return instance.end().isPresent();
    }

    /** Returns the result of a call on the lagging instance. Ends the lag if the call has not ended within {@link Store#HOLD}. */
    String awaitResult(ConcurrentCalls<StoreCall>.Started call) throws Exception {
        return awaitResultAfter(Store.HOLD, call);
    }

    /** Like {@link #awaitResult}, but gives the call {@code time} before it ends the lag. */
    String awaitResultAfter(Duration time, ConcurrentCalls<StoreCall>.Started call) throws Exception {
        if (!callEndsWithin(time)) {
            end();
        }
        return call.awaitReturn();
    }

    /** Like {@link #awaitResult}, but the lag lasts as long as the task allows, to detect a call that gives up earlier. */
    String awaitResultAfterLongLag(ConcurrentCalls<StoreCall>.Started call) throws Exception {
        return callEndsWithin(LONG_LAG) ? call.awaitReturn() : awaitResult(call);
    }

    void deliverOneFetch() throws Exception {
        run.step("{0} gets the records of one fetch", () -> links.forEach(ConsumerLag::advance), instance.name());
    }

    void end() throws Exception {
        if (!ended) {
            ended = true;
            run.faultStep("{0} gets records again", () -> links.forEach(ConsumerLag::end), instance.name());
        }
    }
}
