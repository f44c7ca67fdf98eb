package quorumbook.labs.kafka.store;

import static quorumbook.labs.kafka.store.StoreProject.INSTANCES;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Search;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Walk;
import quorumbook.labs.kit.WalkAction;

/**
 * A random walk on the learner's key-value store: a test that repeatedly picks a call or a fault at random, and checks invariants. Each
 * stage of the exercise allows more actions than the previous stage.
 */
final class StoreWalk {
    enum Stage {
        REPLICATE,
        LINEARIZABLE,
        RETRIES,
        SNAPSHOTS
    }

    private static final int STEPS = 60;

    /** A walk chooses no more actions after this time. A correct program may need a second per call, and the check would take minutes. */
    private static final Duration TIME_LIMIT = Duration.ofSeconds(40);

    private final Case run;
    private final Walk walk;
    private final Stage stage;
    private final Store store;
    private final Writes writes;
    private final List<StoreInstance> instances = new ArrayList<>();
    private final Map<StoreInstance, Integer> firstMissedWrite = new HashMap<>();
    private final Set<String> triedCallNames = new HashSet<>();
    private final long startNanos;
    private int replacedCount;
    private int writesBeforeSnapshot;
    private int markerCount;

    private StoreWalk(Case run, Walk walk, Stage stage) throws Exception {
        this.run = run;
        this.walk = walk;
        this.stage = stage;
        this.store = Store.of(run, INSTANCES);
        this.writes = new Writes(store);
        this.startNanos = System.nanoTime();
        IntStream.rangeClosed(1, INSTANCES)
                .forEach(number -> instances.add(new StoreInstance(run, walk, store, number)));
    }

    static Search searchFor(Claim claim, Stage stage) {
        return claim.holdsInWalks(
                        "faults and changes come in a random order",
                        (run, walk) -> new StoreWalk(run, walk, stage).runWalk())
                .budget(StoreProject.PARALLELISM)
                .parallelism(StoreProject.PARALLELISM);
    }

    private void runWalk() throws Exception {
        for (StoreInstance instance : instances) {
            declareCalls(instance);
            declareDelays(instance);
        }
        declareAction("switch-key", 2, writes::switchKey);
        declareAction("replace", 1, this::replaceOldest).when(() -> replacedCount < INSTANCES - 1);
        // Without this action, each step at which all instances are busy would choose a fault.
        declareAction("wait", 500, () -> {})
                .when(() -> instances.stream().noneMatch(StoreInstance::isReady))
                .whenIdle();
        walk.spacing(2)
                .busyWhile(() -> instances.stream().anyMatch(StoreInstance::isWorking))
                .run(STEPS, this::expectInvariants);
        expectFinalState();
    }

    private void declareCalls(StoreInstance instance) {
        for (Writes.Value value : List.of(Writes.Value.NEW, Writes.Value.OLD)) {
            declareCall("put", 10, instance, () -> writes.put(instance, value), value);
            for (Writes.Value from : List.of(Writes.Value.CURRENT, Writes.Value.OLD)) {
                declareCall(
                        "compareAndSet", 6, instance, () -> writes.compareAndSet(instance, from, value), from, value);
            }
        }
        declareAction("put-during-lag", 40, () -> writes.put(instance, Writes.Value.NEW), instance)
                .when(() -> instance.isReady()
                        && instances.stream().anyMatch(other -> other.lags() && !writes.hasOldValue(other)));
        if (stage != Stage.REPLICATE) {
            declareCall("get", 3, instance, () -> instance.start(StoreCall.get(writes.key())));
        }
        if (hasRepeats()) {
            for (int age : List.of(1, 3)) {
                declareCall("repeat", 4, instance, () -> writes.repeat(instance, writes.count() - age), age);
            }
        }
        if (stage == Stage.SNAPSHOTS) {
            declareCall("snapshot", 4, instance, () -> snapshot(instance));
            declareAction("snapshot-during-lag", 40, () -> snapshot(instance), instance)
                    .when(() -> instance.isReady() && instances.stream().anyMatch(this::wouldLoseUnreadRecords));
        }
    }

    private void declareDelays(StoreInstance instance) {
        declareAction("lag", 25, () -> beginLag(instance), instance).when(() -> mayDelay(instance));
        declareAction("fetch-once", 1, instance::fetchOnce, instance).when(instance::lags);
        declareAction("delay-requests", 4, instance::delayRequests, instance)
                .when(() -> stage != Stage.REPLICATE && mayDelay(instance));
        declareAction("end-delay", 2, instance::endDelay, instance).when(instance::isDelayed);
        declareAction("end-delay-of-call", stage == Stage.SNAPSHOTS ? 25 : 60, instance::endDelay, instance)
                .when(() -> instance.isDelayed() && instance.isBusy());
        declareAction("check-after-lag", hasRepeats() ? 30 : 10, () -> expectCaughtUp(instance), instance)
                .when(() -> instance.isReady() && firstMissedWrite.containsKey(instance))
                .whenIdle();
    }

    /**
     * Declares the actions that make one kind of call. Most bugs show on an instance with a stale value, and a walk makes few calls in that
     * state, so it prefers the kinds of call that it has not tried.
     */
    private void declareCall(String kind, int weight, StoreInstance instance, Trial.Action start, Object... details) {
        String name = kind + List.of(details);
        Trial.Action startAndCheck = () -> {
            triedCallNames.add(name);
            start.run();
            expectInvariants();
        };
        declareAction(kind, weight, start, instance, List.of(details)).when(instance::isReady);
        declareAction("delayed-call", 20, start, instance, name)
                .when(() ->
                        !instance.isBusy() && (instance.lags() ? writes.hasOldValue(instance) : instance.isDelayed()));
        declareAction("untried-call", 200, startAndCheck, instance, name)
                .when(() -> !instance.isBusy()
                        && instance.lags()
                        && writes.hasOldValue(instance)
                        && !triedCallNames.contains(name))
                .whenIdle();
    }

    /** Declares an action. Its kind and details appear only in the log, since the action records its own steps in the history. */
    private WalkAction declareAction(String kind, int weight, Trial.Action effect, Object... details) {
        return walk.action(kind + "{0}", effect, List.of(details).toString())
                .describesItself()
                .weight(weight)
                .when(() -> System.nanoTime() - startNanos < TIME_LIMIT.toNanos());
    }

    private boolean hasRepeats() {
        return stage.compareTo(Stage.RETRIES) >= 0;
    }

    private boolean mayDelay(StoreInstance instance) {
        return !instance.isDelayed()
                && instances.stream().filter(StoreInstance::isDelayed).count() < INSTANCES - 1;
    }

    /** Whether a snapshot would delete records that the instance has not read. Its first missed write is in the delayed fetch reply. */
    private boolean wouldLoseUnreadRecords(StoreInstance instance) {
        int firstUnreadWrite = firstMissedWrite.getOrDefault(instance, 0) + 1;
        return instance.lags() && writesBeforeSnapshot <= firstUnreadWrite && firstUnreadWrite < writes.count();
    }

    private void snapshot(StoreInstance instance) throws Exception {
        writesBeforeSnapshot = writes.count();
        instance.start(StoreCall.SNAPSHOT);
    }

    private void beginLag(StoreInstance instance) throws Exception {
        firstMissedWrite.putIfAbsent(instance, writes.count());
        instance.beginLag(writes.values());
    }

    /** Workers get the JVMs in turn, so no JVM has two instances of one case, which could exceed the sandbox's thread limit. */
    private void replaceOldest() throws Exception {
        instances.get(replacedCount++ % INSTANCES).replace();
    }

    /** Finishes the calls, and reads back each written key at once, since the next write would hide a wrong value. */
    private void expectInvariants() throws Exception {
        for (StoreInstance instance : instances) {
            finishCall(instance);
        }
        for (StoreInstance instance : instances) {
            StoreInstance reader = instance.isReady()
                    ? instance
                    : instances.stream()
                            .filter(StoreInstance::isReady)
                            .findFirst()
                            .orElseThrow();
            read(reader, instance.takeWrittenKeys());
        }
        expectOneOrder();
    }

    /** Waits for the call, and ends overdue delays meanwhile: a correct program may wait for a delayed instance's transaction. */
    private void finishCall(StoreInstance instance) throws Exception {
        do {
            for (StoreInstance each : instances) {
                each.endDelayIfOverdue();
            }
        } while (instances.stream().anyMatch(StoreInstance::isDelayed)
                && !run.bench().patience().holds(Store.HOLD, () -> !instance.isWorking()));
        instance.finishCall();
    }

    private void read(StoreInstance instance, List<String> keys) throws Exception {
        if (stage == Stage.REPLICATE && !keys.isEmpty()) {
            if (instances.stream().anyMatch(StoreInstance::isBusy)) {
                return;
            }
            // This stage allows stale reads, so write a marker first. An instance that shows the marker must show all
            // earlier writes.
            String marker = Integer.toString(++markerCount);
            instance.start(store.put("last", marker));
            finishCall(instance);
            store.awaitValue(instance.worker(), "last", marker);
        }
        for (String key : keys) {
            instance.start(StoreCall.get(key));
            finishCall(instance);
        }
        expectOneOrder();
    }

    /** The first stage allows stale reads, so its failure messages must not mention linearizability. */
    private void expectOneOrder() {
        if (stage == Stage.REPLICATE) {
            store.expectOneOrder();
        } else {
            store.expectLinearizable();
        }
    }

    private void expectCaughtUp(StoreInstance instance) throws Exception {
        expectState(List.of(instance), Objects.requireNonNull(firstMissedWrite.remove(instance)));
    }

    private void expectFinalState() throws Exception {
        for (StoreInstance instance : instances) {
            instance.endDelay();
        }
        expectInvariants();
        read(instances.get(replacedCount % INSTANCES), Writes.KEYS);
        replaceOldest();
        expectInvariants();
        expectState(instances, 0);
    }

    /** The checked instances must have all values, and must remember the ids of all writes from {@code firstWrite} on. */
    private void expectState(List<StoreInstance> checked, int firstWrite) throws Exception {
        readAllKeys(checked);
        if (hasRepeats()) {
            // Repeat the newest write first, so that a store that wrongly applies the repeats does not end with the
            // right value.
            for (int index = writes.count() - 1; index >= firstWrite; index--) {
                StoreInstance instance = checked.get(index % checked.size());
                writes.repeat(instance, index);
                finishCall(instance);
            }
            readAllKeys(checked);
        }
    }

    private void readAllKeys(List<StoreInstance> readers) throws Exception {
        for (StoreInstance instance : readers) {
            read(instance, Writes.KEYS);
        }
    }
}
