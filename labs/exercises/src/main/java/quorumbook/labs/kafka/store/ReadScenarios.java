package quorumbook.labs.kafka.store;

import static quorumbook.labs.kafka.store.StoreCall.get;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.ConcurrentCalls;
import quorumbook.labs.kit.Worker;

/** The scenarios of the second stage of the key-value store exercise, in which all calls must be linearizable. */
final class ReadScenarios {
    private static final int ROUNDS = 6;

    private ReadScenarios() {}

    static void laggingGet(Case run) throws Exception {
        Store store = Store.of(run, 2);
        Lag lag = Lag.begin(run, store.instance(2));
        // If reads go through the log, the lagging instance must not mistake this read of instance 1 for its own read.
        store.call(store.instance(1), get("x"));
        store.call(store.instance(1), store.put("x", "1"));
        lag.awaitFetch();
        store.call(store.instance(1), store.put("x", "2"));
        var read = store.start(store.instance(2), get("x"));
        if (!lag.callEndsWithin(Lag.LONG_LAG)) {
            lag.deliverOneFetch();
        }
        lag.awaitResult(read);
        store.expectLinearizable(store.instance(2));
    }

    /** The write to x is not the last write, so even a get that stops reading the log one record too early sees that write. */
    static void getFarBehind(Case run) throws Exception {
        Store store = Store.of(run, 2);
        Lag lag = Lag.begin(run, store.instance(2));
        store.call(store.instance(1), store.put("x", "1"));
        lag.awaitFetch();
        store.call(store.instance(1), store.put("y", "1"));
        store.call(store.instance(1), store.put("y", "2"));
        lag.awaitResult(store.start(store.instance(2), get("x")));
        store.expectLinearizable(store.instance(2));
    }

    /** The only write is at offset 0. A wrong program assumes that it has already applied that offset when it starts. */
    static void getOnANewInstance(Case run) throws Exception {
        Store store = Store.of(run, 1);
        Worker newInstance = store.newInstance();
        Lag lag = Lag.begin(run, newInstance);
        store.launch(newInstance);
        if (!lag.callEndsWithin(Lag.LONG_LAG)) {
            lag.end();
        }
        newInstance.awaitReturn();
        lag.awaitResult(store.start(newInstance, get("x")));
        store.expectLinearizable(newInstance);
    }

    static void overlappingCompare(Case run) throws Exception {
        Store store = Store.of(run, 2);
        store.overlap(
                store.compareAndSet("x", "0", "1"), store.compareAndSet("x", "0", "2"), get("x"), store.put("x", "3"));
        store.expectLinearizable(store.instance(1), "x");
    }

    /** In each round, get, compareAndSet and put run concurrently on different instances. */
    static void threeClients(Case run) throws Exception {
        Store store = Store.of(run, StoreProject.INSTANCES);
        for (int round = 0; round < ROUNDS; round++) {
            List<StoreCall> calls = new ArrayList<>(List.of(
                    get("x"),
                    store.compareAndSet("x", Integer.toString(2 * round), Integer.toString(2 * round + 1)),
                    store.put("x", Integer.toString(2 * round + 2))));
            Collections.shuffle(calls, run.random());
            List<ConcurrentCalls<StoreCall>.Started> running = new ArrayList<>();
            for (StoreCall call : calls) {
                running.add(store.start(store.instance(running.size() + 1), call));
            }
            for (var call : running) {
                call.awaitReturn();
            }
        }
        store.expectLinearizable(store.instance(1), "x");
    }
}
