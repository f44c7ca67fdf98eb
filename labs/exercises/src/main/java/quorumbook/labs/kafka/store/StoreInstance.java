package quorumbook.labs.kafka.store;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.ConcurrentCalls;
import quorumbook.labs.kit.Idle;
import quorumbook.labs.kit.Walk;
import quorumbook.labs.kit.Worker;

/**
 * One instance of the learner's store in a random walk (a test of randomly chosen steps), with its current call and injected delay. A delay
 * is either lag (it gets no records) or a paused request. Its worker changes when it is replaced.
 */
final class StoreInstance {
    /** The longest injected delay. The lessons announce only a few seconds, and a correct program may have timeouts. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(6);

    private static final Duration MAX_DELAY_OF_A_CALL = Duration.ofSeconds(3);

    /** A call that does not wait for the end of a delay returns within this time. A snapshot needs longer. */
    private static final Duration QUICK_CALL = Duration.ofMillis(60);

    private final Case run;
    private final Walk walk;
    private final Store store;
    private final int number;
    private Worker worker;
    private Optional<Lag> lag = Optional.empty();
    private Map<String, String> valuesBeforeLag = Map.of();
    private long delayedAt;
    private long calledAt;
    private long logEndBeforePut;
    private State state = State.IDLE;
    /** Empty while the current call is the learner's {@code start} method. */
    private Optional<ConcurrentCalls<StoreCall>.Started> call = Optional.empty();

    private List<String> writtenKeys = List.of();

    private enum State {
        IDLE,
        CALLED,
        BLOCKED
    }

    StoreInstance(Case run, Walk walk, Store store, int number) {
        this.run = run;
        this.walk = walk;
        this.store = store;
        this.number = number;
        this.worker = store.instance(number);
    }

    Worker worker() {
        return worker;
    }

    /** An instance stays busy until {@link #finishCall}, so that the walk's choices do not depend on the speed of a call. */
    boolean isBusy() {
        return state != State.IDLE;
    }

    boolean isDelayed() {
        return lags() || walk.isPaused(worker);
    }

    boolean isReady() {
        return !isBusy() && !isDelayed();
    }

    boolean isWorking() {
        return !isDelayed() && worker.end().isEmpty();
    }

    boolean lags() {
        return lag.isPresent();
    }

    Optional<Map<String, String>> valuesBeforeLag() {
        return lag.map(any -> valuesBeforeLag);
    }

    ConcurrentCalls<StoreCall>.Started start(StoreCall next) throws Exception {
        if (lags() && next.method() == StoreCall.Method.PUT) {
            logEndBeforePut = store.logEnd();
        }
        var started = store.start(worker, next);
        recordCallStart(Optional.of(started));
        return started;
    }

    void repeat(ConcurrentCalls<StoreCall>.Started write) throws Exception {
        recordCallStart(Optional.of(write.alsoOn(worker)));
    }

    private void recordCallStart(Optional<ConcurrentCalls<StoreCall>.Started> started) {
        call = started;
        state = State.CALLED;
        calledAt = System.nanoTime();
    }

    /** Waits for the current call, which must return unless this instance is delayed. */
    void finishCall() throws Exception {
        if (state == State.CALLED && isDelayed()) {
            awaitQuickReturn();
            state = State.BLOCKED;
        }
        if (!isBusy() || (isDelayed() && worker.end().isEmpty())) {
            return;
        }
        state = State.IDLE;
        if (call.isEmpty()) {
            worker.awaitReturn();
            return;
        }
        store.expectFirstResult(call.get());
        StoreCall ended = call.get().input();
        if (!ended.id().isEmpty() && Writes.KEYS.contains(ended.key())) {
            writtenKeys = List.of(ended.key());
        } else if (ended.equals(StoreCall.SNAPSHOT) && lags() && logEndBeforePut > 0) {
            store.awaitDeleted(logEndBeforePut);
        }
    }

    private void awaitQuickReturn() throws InterruptedException {
        boolean takesSnapshot = lags()
                && call.filter(currentCall -> currentCall.input().equals(StoreCall.SNAPSHOT))
                        .isPresent();
        run.bench()
                .patience()
                .quiet(
                        takesSnapshot ? Idle.MOMENT : QUICK_CALL,
                        () -> worker.end().isPresent());
    }

    /** Returns the key of the latest write that has returned since this method was last called, or an empty list. */
    List<String> takeWrittenKeys() {
        List<String> keys = writtenKeys;
        writtenKeys = List.of();
        return keys;
    }

    void beginLag(Map<String, String> values) throws Exception {
        lag = Optional.of(Lag.begin(run, worker));
        valuesBeforeLag = values;
        delayedAt = System.nanoTime();
    }

    void fetchOnce() throws Exception {
        lag.orElseThrow().deliverOneFetch();
        state = isBusy() ? State.CALLED : State.IDLE;
    }

    void delayRequests() throws Exception {
        run.faultStep("the next request of {0} is delayed", () -> walk.pause(worker), worker.name());
        delayedAt = System.nanoTime();
    }

    void endDelay() throws Exception {
        if (lag.isPresent()) {
            lag.get().end();
            lag = Optional.empty();
        } else if (walk.isPaused(worker)) {
            run.faultStep("the requests of {0} are no longer delayed", () -> walk.resume(worker), worker.name());
        }
    }

    void endDelayIfOverdue() throws Exception {
        long now = System.nanoTime();
        if (now - delayedAt > MAX_DELAY.toNanos() || (isBusy() && now - calledAt > MAX_DELAY_OF_A_CALL.toNanos())) {
            endDelay();
        }
    }

    /** Kills the worker and starts a new worker. If the old worker lagged, the new worker lags from its start. */
    void replace() throws Exception {
        call.ifPresent(started -> started.abandon());
        worker.kill();
        worker = store.newInstance();
        if (lags()) {
            beginLag(Map.of());
        }
        store.launch(worker);
        logEndBeforePut = 0;
        recordCallStart(Optional.empty());
    }

    /** Learners never see this text. It seeds the random choices of the walks, so changing it would change the walks. */
    @Override
    public String toString() {
        return "copy " + number;
    }
}
