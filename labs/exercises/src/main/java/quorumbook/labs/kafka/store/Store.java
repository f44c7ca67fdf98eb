package quorumbook.labs.kafka.store;

import static quorumbook.labs.kafka.store.StoreCall.get;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.ConcurrentCalls;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Idle;
import quorumbook.labs.kit.Replication;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.probe.TopicProbe;

/** The key-value store of one test case: its topics, the instances of the learner's program, and the clients' calls on them. */
final class Store {
    /** How long to give a program to continue while the proxy delays one of its requests, in case it does not wait for the reply. */
    static final Duration HOLD = Duration.ofMillis(700);

    private final Case run;
    private final String logTopic;
    private final String snapshotTopic;
    private final ConcurrentCalls<StoreCall> calls;
    private final List<Worker> instances = new ArrayList<>();
    private final AtomicInteger lastCallId = new AtomicInteger();

    private Store(Case run) {
        this.run = run;
        this.logTopic = run.unique(run.given("topic"));
        this.snapshotTopic = run.unique(run.given("snapshots"));
        this.calls = new ConcurrentCalls<>(run, StoreCall.MODEL, StoreCall::toCall);
    }

    /** Starts {@code count} instances, writes 0 to the key x, and returns when every instance shows that value. */
    static Store of(Case run, int count) throws Exception {
        Replication.requireAllRunning(run.bench());
        Store store = new Store(run);
        StoreProject.createTopics(run.bench(), store.logTopic, store.snapshotTopic);
        for (int each = 0; each < count; each++) {
            store.launch(store.newInstance());
        }
        for (Worker instance : store.instances) {
            instance.awaitReturn();
        }
        store.call(store.instance(1), store.put("x", "0"));
        store.awaitEverywhere("x", "0");
        run.await(
                Worker.REACTION_TIMEOUT,
                store::logEnd,
                end -> end > 0,
                "a write goes through the log",
                "the log is empty");
        return store;
    }

    String logTopic() {
        return logTopic;
    }

    void awaitDeleted(long offset) throws Exception {
        run.await(
                HOLD.multipliedBy(3),
                this::logStart,
                start -> start > offset,
                "snapshot() deletes the log up to and including this instance's write at offset {1}",
                "the log starts at offset {0}",
                offset);
    }

    private long logStart() throws Exception {
        return Collections.max(TopicProbe.starts(run.bench().admin(), TopicProbe.current(run.bench(), logTopic))
                .values());
    }

    long logEnd() throws Exception {
        return Collections.max(TopicProbe.ends(run.bench().admin(), TopicProbe.current(run.bench(), logTopic))
                .values());
    }

    Worker instance(int number) {
        return instances.get(number - 1);
    }

    /** Creates an instance that is not {@link #launch launched} yet. */
    Worker newInstance() {
        instances.add(run.worker("instance " + (instances.size() + 1)));
        return instance(instances.size());
    }

    void launch(Worker instance) throws Exception {
        run.step("{0} starts", () -> instance.start(Call.of("start", logTopic, snapshotTopic)), instance.name());
    }

    Worker addInstance() throws Exception {
        Worker instance = newInstance();
        launch(instance);
        instance.awaitReturn();
        return instance;
    }

    StoreCall put(String key, String value) {
        return StoreCall.put("r" + lastCallId.incrementAndGet(), key, value);
    }

    StoreCall compareAndSet(String key, String expected, String value) {
        return StoreCall.compareAndSet("r" + lastCallId.incrementAndGet(), key, expected, value);
    }

    ConcurrentCalls<StoreCall>.Started start(Worker instance, StoreCall call) throws Exception {
        return calls.start(instance, call);
    }

    String call(Worker instance, StoreCall call) throws Exception {
        return calls.call(instance, call);
    }

    void expect(Worker instance, StoreCall call, String expected) throws Exception {
        expectResult(instance, call, expected, call(instance, call));
    }

    void expectResult(Worker instance, StoreCall call, String expected, String actual) {
        run.expect(
                actual.equals(expected),
                "{0} on {1} returns {2}",
                "it returned {3}",
                call,
                instance.name(),
                expected,
                actual);
    }

    /** Waits for this attempt of a call, and expects the same result as from the attempt of that call that returned first. */
    void expectFirstResult(ConcurrentCalls<StoreCall>.Started attempt) throws Exception {
        String result = attempt.awaitReturn();
        var first = attempt.firstReturned();
        expectSameResult(
                attempt.input(), List.of(first.worker(), attempt.worker()), List.of(first.awaitReturn(), result));
    }

    void expectSameResult(StoreCall call, List<Worker> workers, List<String> results) {
        run.expect(
                results.get(0).equals(results.get(1)),
                "calls with the same id have the same result",
                "{0} returned {1} on {2}, but {3} on {4}",
                call,
                results.get(0),
                workers.get(0).name(),
                results.get(1),
                workers.get(1).name());
    }

    void expectOneOrder() {
        calls.expectOneOrder();
    }

    void expectLinearizable() {
        calls.expectLinearizable();
    }

    /** Reads these keys on the instance, and then checks all calls so far. */
    void expectLinearizable(Worker instance, String... keys) throws Exception {
        for (String key : keys) {
            call(instance, StoreCall.get(key));
        }
        calls.expectLinearizable();
    }

    void awaitEverywhere(String key, String value) throws Exception {
        for (Worker instance : instances) {
            awaitValue(instance, key, value);
        }
    }

    /** Calls get until it returns the value. These reads may be stale, so the linearizability check ignores them. */
    void awaitValue(Worker instance, String key, String value) throws Exception {
        StoreCall get = StoreCall.get(key);
        run.step(
                "{0} is called on {1} until it returns {2}",
                () -> instance.awaitResult(get.toCall(), value), get, instance.name(), value);
    }

    /** Makes the call, and kills the instance at a request that the fault search chooses, or else after the call. */
    ConcurrentCalls<StoreCall>.Started killDuring(Worker instance, StoreCall call) throws Exception {
        Trial.Action delayAndKill = () -> {
            run.bench().patience().quiet(HOLD, () -> instance.end().isPresent());
            instance.kill();
        };
        run.disturb(
                instance,
                onWriteRequestsUntilDisturbed(Disturbance.change(
                                "a request is delayed, and {0} is killed before it arrives",
                                delayAndKill, instance.name())
                        .beforeRequest()),
                onWriteRequestsUntilDisturbed(Disturbance.change(
                        "{0} is killed before it gets this reply", instance::kill, instance.name())));
        var started = start(instance, call);
        run.await(
                Worker.CALL_TIMEOUT,
                () -> instance.end().isPresent(),
                ended -> ended,
                "{1} returns",
                "it is still running",
                call);
        run.stopDisturbing();
        if (!run.wasDisturbed()) {
            started.awaitReturn();
            instance.kill();
        }
        return started;
    }

    /**
     * Makes the call on instance 1. The other calls run on instance 2, either at a request of the first call that the search chooses, or
     * else after that call. Returns the results in the order of the arguments.
     */
    List<String> overlap(StoreCall call, StoreCall... others) throws Exception {
        List<ConcurrentCalls<StoreCall>.Started> startedCalls = new CopyOnWriteArrayList<>();
        Trial.Action runOtherCalls = () -> {
            for (StoreCall other : others) {
                var started = start(instance(2), other);
                startedCalls.add(started);
                // A correct program may block here until the delayed call on instance 1 continues, for example to end
                // its transaction.
                run.bench()
                        .patience()
                        .quiet(HOLD.multipliedBy(3), () -> instance(2).end().isPresent());
                if (started.awaitEnd(Duration.ZERO).isEmpty()) {
                    return;
                }
            }
            run.bench().patience().pause(Idle.MOMENT, "instance 1 reads the new records");
        };
        run.disturb(
                instance(1),
                onWriteRequestsUntilDisturbed(Disturbance.change(
                                "the next request of {0} is delayed",
                                runOtherCalls, instance(1).name())
                        .beforeRequest()),
                onWriteRequestsUntilDisturbed(Disturbance.change("this reply is delayed", runOtherCalls)));
        List<String> results = new ArrayList<>(List.of(call(instance(1), call)));
        run.stopDisturbing();
        for (int index = 0; index < others.length; index++) {
            results.add(
                    index < startedCalls.size()
                            ? startedCalls.get(index).awaitReturn()
                            : call(instance(2), others[index]));
        }
        return results;
    }

    private Disturbance onWriteRequestsUntilDisturbed(Disturbance disturbance) {
        return disturbance
                .on(RequestKind.PRODUCE, RequestKind.END_TRANSACTION, RequestKind.DELETE_RECORDS)
                .where(request -> !run.wasDisturbed());
    }
}
