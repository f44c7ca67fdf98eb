package quorumbook.labs.kafka.store;

import java.util.ArrayList;
import java.util.List;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.ConcurrentCalls;
import quorumbook.labs.kit.Worker;

/** The scenarios of the last stage of the key-value store exercise, in which instances save snapshots and delete the start of the log. */
final class SnapshotScenarios {
    private SnapshotScenarios() {}

    /** The first restart needs a snapshot and the log. The second restart finds the log empty. */
    static void twoRestarts(Case run) throws Exception {
        Store store = Store.of(run, 1);
        writeAndSnapshot(store, store.instance(1), "1");
        store.call(store.instance(1), store.compareAndSet("x", "0", "1"));
        store.instance(1).kill();
        store.expectLinearizable(store.addInstance(), "x", "y");
        writeAndSnapshot(store, store.instance(2), "2");
        store.instance(2).kill();
        store.expectLinearizable(store.addInstance(), "x", "y");
        store.expect(store.instance(3), store.compareAndSet("y", "2", "3"), "true");
    }

    static void oneSnapshot(Case run) throws Exception {
        Store store = Store.of(run, 1);
        writeAndSnapshot(store, store.instance(1), "1");
    }

    static void killedInSnapshot(Case run) throws Exception {
        Store store = Store.of(run, 1);
        writeAndSnapshot(store, store.instance(1), "1");
        store.call(store.instance(1), store.put("x", "1"));
        store.killDuring(store.instance(1), StoreCall.SNAPSHOT);
        store.expectLinearizable(store.addInstance(), "x", "y");
    }

    static void writeDuringSnapshot(Case run) throws Exception {
        Store store = Store.of(run, 2);
        store.overlap(StoreCall.SNAPSHOT, store.put("y", "1"));
        store.expectLinearizable(store.addInstance(), "x", "y");
    }

    /** The older snapshot may be saved last. */
    static void twoSnapshots(Case run) throws Exception {
        Store store = Store.of(run, 2);
        store.overlap(StoreCall.SNAPSHOT, store.put("y", "1"), StoreCall.SNAPSHOT);
        store.expectLinearizable(store.addInstance(), "x", "y");
    }

    static void snapshotOfALaggingInstance(Case run) throws Exception {
        Store store = Store.of(run, 2);
        Lag lag = Lag.begin(run, store.instance(2));
        store.call(store.instance(1), store.put("y", "1"));
        lag.awaitResult(store.start(store.instance(2), StoreCall.SNAPSHOT));
        lag.end();
        store.expectLinearizable(store.addInstance(), "x", "y");
    }

    static void deletedBeforeItWasRead(Case run) throws Exception {
        Store store = Store.of(run, 2);
        Lag lag = fallBehind(run, store);
        deleteAndEndLag(store, lag);
        store.expectLinearizable(store.instance(2), "x", "y");
    }

    static void deletedDuringACall(Case run) throws Exception {
        Store store = Store.of(run, 2);
        Lag lag = fallBehind(run, store);
        long end = store.logEnd();
        var compare = store.start(store.instance(2), store.compareAndSet("x", "1", "2"));
        run.bench().patience().quiet(Store.HOLD, () -> store.logEnd() > end);
        deleteAndEndLag(store, lag);
        compare.awaitReturn();
        store.expectLinearizable(store.instance(2), "x", "y");
    }

    /** The snapshot that the new instance is reading is outdated by the time it arrives. */
    static void deletedDuringAStart(Case run) throws Exception {
        Store store = Store.of(run, 1);
        writeAndSnapshot(store, store.instance(1), "1");
        Worker newInstance = store.newInstance();
        Lag lag = Lag.begin(run, newInstance);
        store.launch(newInstance);
        lag.awaitFetch();
        deleteAndEndLag(store, lag);
        newInstance.awaitReturn();
        store.expectLinearizable(newInstance, "x", "y");
    }

    static void repeatAfterRestart(Case run) throws Exception {
        Store store = Store.of(run, 1);
        List<ConcurrentCalls<StoreCall>.Started> calls = new ArrayList<>();
        for (StoreCall write : List.of(
                store.compareAndSet("x", "0", "1"),
                store.compareAndSet("x", "3", "4"),
                store.put("x", "2"),
                store.put("x", "3"))) {
            var call = store.start(store.instance(1), write);
            call.awaitReturn();
            calls.add(call);
        }
        writeAndSnapshot(store, store.instance(1), "1");
        Worker next = store.addInstance();
        for (var call : calls) {
            RetryScenarios.expectRepeat(run, store, call, next, "3");
        }
    }

    private static Lag fallBehind(Case run, Store store) throws Exception {
        Lag lag = Lag.begin(run, store.instance(2));
        store.call(store.instance(1), store.put("x", "1"));
        lag.awaitFetch();
        return lag;
    }

    /** Writes one more record, so that an instance that skips the deleted records gives a wrong result, which is clearer than a timeout. */
    private static void deleteAndEndLag(Store store, Lag lag) throws Exception {
        writeAndSnapshot(store, store.instance(1), "2");
        store.call(store.instance(1), store.put("z", "1"));
        lag.end();
    }

    private static void writeAndSnapshot(Store store, Worker instance, String value) throws Exception {
        long offset = store.logEnd();
        store.call(instance, store.put("y", value));
        store.call(instance, StoreCall.SNAPSHOT);
        store.awaitDeleted(offset);
    }
}
