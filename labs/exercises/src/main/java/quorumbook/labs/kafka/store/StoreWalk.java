package quorumbook.labs.kafka.store;

import static quorumbook.labs.kafka.store.StoreProject.COPIES;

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

/** The actions and the invariants of a random walk on the store. Each stage allows more actions than the previous one. */
final class StoreWalk {
    enum Stage {
        REPLICATE,
        LINEARIZABLE,
        RETRIES,
        SNAPSHOTS
    }

    private static final int STEPS = 60;

    /** A correct program may need a second for each call. Its walks end after this time, so that its check does not take minutes. */
    private static final Duration TIME_LIMIT = Duration.ofSeconds(40);

    private final Case run;
    private final Walk walk;
    private final Stage stage;
    private final Store store;
    private final Writes writes;
    private final List<Copy> copies = new ArrayList<>();
    private final Map<Copy, Integer> firstMissedWrite = new HashMap<>();
    private final Set<String> triedDuringLag = new HashSet<>();
    private final long began;
    private int replaced;
    private int writesBeforeSnapshot;
    private int markers;

    private StoreWalk(Case run, Walk walk, Stage stage) throws Exception {
        this.run = run;
        this.walk = walk;
        this.stage = stage;
        this.store = Store.of(run, COPIES);
        this.writes = new Writes(store);
        this.began = System.nanoTime();
        IntStream.rangeClosed(1, COPIES).forEach(number -> copies.add(new Copy(run, walk, store, number)));
    }

    static Search proving(Claim claim, Stage stage) {
        return claim.holdsInWalks(
                        "faults and changes come in a random order",
                        (run, walk) -> new StoreWalk(run, walk, stage).play())
                .budget(StoreProject.PARALLELISM)
                .parallelism(StoreProject.PARALLELISM);
    }

    private void play() throws Exception {
        for (Copy copy : copies) {
            declareCalls(copy);
            declareDelays(copy);
        }
        action("switch-key", 2, writes::switchKey);
        action("replace", 1, this::replaceOldest).when(() -> replaced < COPIES - 1);
        // Without this action, each step at which all instances are busy would choose a fault.
        action("wait", 500, () -> {})
                .when(() -> copies.stream().noneMatch(Copy::isReady))
                .whenIdle();
        walk.spacing(2)
                .busyWhile(() -> copies.stream().anyMatch(Copy::isWorking))
                .run(STEPS, this::expectInvariants);
        expectFinalState();
    }

    private void declareCalls(Copy copy) {
        for (Writes.Value value : List.of(Writes.Value.NEW, Writes.Value.OLD)) {
            call("put", 10, copy, () -> writes.put(copy, value), value);
            for (Writes.Value from : List.of(Writes.Value.CURRENT, Writes.Value.OLD)) {
                call("compareAndSet", 6, copy, () -> writes.compareAndSet(copy, from, value), from, value);
            }
        }
        action("put-during-lag", 40, () -> writes.put(copy, Writes.Value.NEW), copy)
                .when(() -> copy.isReady()
                        && copies.stream().anyMatch(other -> other.lags() && !writes.hasOldValue(other)));
        if (stage != Stage.REPLICATE) {
            call("get", 3, copy, () -> copy.start(StoreCall.get(writes.key())));
        }
        if (hasRepeats()) {
            for (int age : List.of(1, 3)) {
                call("repeat", 4, copy, () -> writes.repeat(copy, writes.count() - age), age);
            }
        }
        if (stage == Stage.SNAPSHOTS) {
            call("snapshot", 4, copy, () -> snapshot(copy));
            action("snapshot-during-lag", 40, () -> snapshot(copy), copy)
                    .when(() -> copy.isReady() && copies.stream().anyMatch(this::wouldLoseUnreadRecords));
        }
    }

    private void declareDelays(Copy copy) {
        action("lag", 25, () -> beginLag(copy), copy).when(() -> mayDelay(copy));
        action("fetch-once", 1, copy::fetchOnce, copy).when(copy::lags);
        action("delay-requests", 4, copy::delayRequests, copy).when(() -> stage != Stage.REPLICATE && mayDelay(copy));
        action("end-delay", 2, copy::endDelay, copy).when(copy::isDelayed);
        action("end-delay-of-call", stage == Stage.SNAPSHOTS ? 25 : 60, copy::endDelay, copy)
                .when(() -> copy.isDelayed() && copy.isBusy());
        action("check-after-lag", hasRepeats() ? 30 : 10, () -> expectCaughtUp(copy), copy)
                .when(() -> copy.isReady() && firstMissedWrite.containsKey(copy))
                .whenIdle();
    }

    /** Most mistakes show on an instance with a stale value. A walk makes few calls in that state, so it prefers untried kinds of call. */
    private void call(String kind, int weight, Copy copy, Trial.Action start, Object... details) {
        String name = kind + List.of(details);
        Trial.Action startAndCheck = () -> {
            triedDuringLag.add(name);
            start.run();
            expectInvariants();
        };
        action(kind, weight, start, copy, List.of(details)).when(copy::isReady);
        action("delayed-call", 20, start, copy, name)
                .when(() -> !copy.isBusy() && (copy.lags() ? writes.hasOldValue(copy) : copy.isDelayed()));
        action("untried-call", 200, startAndCheck, copy, name)
                .when(() -> !copy.isBusy() && copy.lags() && writes.hasOldValue(copy) && !triedDuringLag.contains(name))
                .whenIdle();
    }

    /** The kind and the details appear only in the log, since each action records its own steps. */
    private WalkAction action(String kind, int weight, Trial.Action effect, Object... details) {
        return walk.action(kind + "{0}", effect, List.of(details).toString())
                .describesItself()
                .weight(weight)
                .when(() -> System.nanoTime() - began < TIME_LIMIT.toNanos());
    }

    private boolean hasRepeats() {
        return stage.compareTo(Stage.RETRIES) >= 0;
    }

    private boolean mayDelay(Copy copy) {
        return !copy.isDelayed() && copies.stream().filter(Copy::isDelayed).count() < COPIES - 1;
    }

    /** The first write that a lagging instance misses does not count as unread, because it is already in the held reply. */
    private boolean wouldLoseUnreadRecords(Copy copy) {
        int unread = firstMissedWrite.getOrDefault(copy, 0) + 1;
        return copy.lags() && writesBeforeSnapshot <= unread && unread < writes.count();
    }

    private void snapshot(Copy copy) throws Exception {
        writesBeforeSnapshot = writes.count();
        copy.start(StoreCall.SNAPSHOT);
    }

    private void beginLag(Copy copy) throws Exception {
        firstMissedWrite.putIfAbsent(copy, writes.count());
        copy.lag(writes.values());
    }

    /** Workers get the JVMs in turn. So no JVM has two instances of one case, which could exceed the sandbox's thread limit. */
    private void replaceOldest() throws Exception {
        copies.get(replaced++ % COPIES).replace();
    }

    /** Each write is read back, since the next write would hide a wrong value. */
    private void expectInvariants() throws Exception {
        for (Copy copy : copies) {
            finishCall(copy);
        }
        for (Copy copy : copies) {
            Copy reader = copy.isReady()
                    ? copy
                    : copies.stream().filter(Copy::isReady).findFirst().orElseThrow();
            read(reader, copy.takeWrittenKeys());
        }
        expectOneOrder();
    }

    /** A correct program may wait for a delayed instance, for example for the end of its transaction. */
    private void finishCall(Copy copy) throws Exception {
        do {
            for (Copy each : copies) {
                each.endDelayIfOverdue();
            }
        } while (copies.stream().anyMatch(Copy::isDelayed)
                && !run.bench().patience().holds(Store.HOLD, () -> !copy.isWorking()));
        copy.finishCall();
    }

    private void read(Copy copy, List<String> keys) throws Exception {
        if (stage == Stage.REPLICATE && !keys.isEmpty()) {
            if (copies.stream().anyMatch(Copy::isBusy)) {
                return;
            }
            // This stage allows stale reads. But an instance that shows the last write must show all earlier ones.
            String marker = Integer.toString(++markers);
            copy.start(store.put("last", marker));
            finishCall(copy);
            store.awaitValue(copy.worker(), "last", marker);
        }
        for (String key : keys) {
            copy.start(StoreCall.get(key));
            finishCall(copy);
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

    private void expectCaughtUp(Copy copy) throws Exception {
        expectState(List.of(copy), Objects.requireNonNull(firstMissedWrite.remove(copy)));
    }

    private void expectFinalState() throws Exception {
        for (Copy copy : copies) {
            copy.endDelay();
        }
        expectInvariants();
        read(copies.get(replaced % COPIES), Writes.KEYS);
        replaceOldest();
        expectInvariants();
        expectState(copies, 0);
    }

    /** The checked instances must have all values, and must remember the ids of all writes from {@code firstWrite} on. */
    private void expectState(List<Copy> checked, int firstWrite) throws Exception {
        readAllKeys(checked);
        if (hasRepeats()) {
            // Newest first, so that writes which take effect again do not end with the right value.
            for (int index = writes.count() - 1; index >= firstWrite; index--) {
                Copy copy = checked.get(index % checked.size());
                writes.repeat(copy, index);
                finishCall(copy);
            }
            readAllKeys(checked);
        }
    }

    private void readAllKeys(List<Copy> readers) throws Exception {
        for (Copy copy : readers) {
            read(copy, Writes.KEYS);
        }
    }
}
