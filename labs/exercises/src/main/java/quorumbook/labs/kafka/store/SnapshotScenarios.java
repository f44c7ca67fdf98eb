package quorumbook.labs.kafka.store;

import java.util.ArrayList;
import java.util.List;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.ConcurrentCalls;
import quorumbook.labs.kit.Worker;

/** The scenarios of the last stage, in which instances delete the start of the log. */
final class SnapshotScenarios {
    private SnapshotScenarios() {}

    /** The first restart needs a snapshot and the log, and the second one finds the log empty. */
    static void twoRestarts(Case run) throws Exception {
        Store store = Store.of(run, 1);
        writeAndSnapshot(store, store.copy(1), "1");
        store.call(store.copy(1), store.compareAndSet("x", "0", "1"));
        store.copy(1).kill();
        store.expectLinearizable(store.addCopy(), "x", "y");
        writeAndSnapshot(store, store.copy(2), "2");
        store.copy(2).kill();
        store.expectLinearizable(store.addCopy(), "x", "y");
        store.expect(store.copy(3), store.compareAndSet("y", "2", "3"), "true");
    }

    static void oneSnapshot(Case run) throws Exception {
        Store store = Store.of(run, 1);
        writeAndSnapshot(store, store.copy(1), "1");
    }

    static void killedInSnapshot(Case run) throws Exception {
        Store store = Store.of(run, 1);
        writeAndSnapshot(store, store.copy(1), "1");
        store.call(store.copy(1), store.put("x", "1"));
        store.killDuring(store.copy(1), StoreCall.SNAPSHOT);
        store.expectLinearizable(store.addCopy(), "x", "y");
    }

    static void writeDuringSnapshot(Case run) throws Exception {
        Store store = Store.of(run, 2);
        store.overlap(StoreCall.SNAPSHOT, store.put("y", "1"));
        store.expectLinearizable(store.addCopy(), "x", "y");
    }

    /** The older snapshot may be saved last. */
    static void twoSnapshots(Case run) throws Exception {
        Store store = Store.of(run, 2);
        store.overlap(StoreCall.SNAPSHOT, store.put("y", "1"), StoreCall.SNAPSHOT);
        store.expectLinearizable(store.addCopy(), "x", "y");
    }

    static void snapshotOfALaggingCopy(Case run) throws Exception {
        Store store = Store.of(run, 2);
        Lag lag = Lag.begin(run, store.copy(2));
        store.call(store.copy(1), store.put("y", "1"));
        lag.finish(store.start(store.copy(2), StoreCall.SNAPSHOT));
        lag.end();
        store.expectLinearizable(store.addCopy(), "x", "y");
    }

    static void deletedBeforeItWasRead(Case run) throws Exception {
        Store store = Store.of(run, 2);
        Lag lag = fallBehind(run, store);
        deleteAndEndLag(store, lag);
        store.expectLinearizable(store.copy(2), "x", "y");
    }

    static void deletedDuringACall(Case run) throws Exception {
        Store store = Store.of(run, 2);
        Lag lag = fallBehind(run, store);
        long end = store.logEnd();
        var compare = store.start(store.copy(2), store.compareAndSet("x", "1", "2"));
        run.bench().patience().quiet(Store.HOLD, () -> store.logEnd() > end);
        deleteAndEndLag(store, lag);
        compare.awaitReturn();
        store.expectLinearizable(store.copy(2), "x", "y");
    }

    /** The snapshot that the new instance is reading is outdated by the time it arrives. */
    static void deletedDuringAStart(Case run) throws Exception {
        Store store = Store.of(run, 1);
        writeAndSnapshot(store, store.copy(1), "1");
        Worker late = store.newCopy();
        Lag lag = Lag.begin(run, late);
        store.launch(late);
        lag.awaitFetch();
        deleteAndEndLag(store, lag);
        late.awaitReturn();
        store.expectLinearizable(late, "x", "y");
    }

    static void repeatAfterRestart(Case run) throws Exception {
        Store store = Store.of(run, 1);
        List<ConcurrentCalls<StoreCall>.Started> calls = new ArrayList<>();
        for (StoreCall write : List.of(
                store.compareAndSet("x", "0", "1"),
                store.compareAndSet("x", "3", "4"),
                store.put("x", "2"),
                store.put("x", "3"))) {
            var call = store.start(store.copy(1), write);
            call.awaitReturn();
            calls.add(call);
        }
        writeAndSnapshot(store, store.copy(1), "1");
        Worker next = store.addCopy();
        for (var call : calls) {
            RetryScenarios.expectRepeat(run, store, call, next, "3");
        }
    }

    private static Lag fallBehind(Case run, Store store) throws Exception {
        Lag lag = Lag.begin(run, store.copy(2));
        store.call(store.copy(1), store.put("x", "1"));
        lag.awaitFetch();
        return lag;
    }

    /** Writes one more record, so that an instance that skips the deleted records gives a wrong result, which is clearer than a timeout. */
    private static void deleteAndEndLag(Store store, Lag lag) throws Exception {
        writeAndSnapshot(store, store.copy(1), "2");
        store.call(store.copy(1), store.put("z", "1"));
        lag.end();
    }

    private static void writeAndSnapshot(Store store, Worker copy, String value) throws Exception {
        long offset = store.logEnd();
        store.call(copy, store.put("y", value));
        store.call(copy, StoreCall.SNAPSHOT);
        store.awaitDeleted(offset);
    }
}
