package quorumbook.labs.kafka.store;

import static quorumbook.labs.kafka.store.StoreCall.get;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Search;
import quorumbook.labs.kit.Worker;

/** The scenarios of the first stage of the key-value store exercise: writes have one order, but a read may be stale. */
final class OrderScenarios {
    private OrderScenarios() {}

    static void oneCallAtATime(Case run) throws Exception {
        Store store = Store.of(run, StoreProject.INSTANCES);
        store.expect(store.instance(2), store.compareAndSet("y", "0", "1"), "false");
        store.expect(store.instance(2), get("y"), StoreCall.ABSENT);
        store.expect(store.instance(2), store.compareAndSet("x", "0", "1"), "true");
        store.awaitEverywhere("x", "1");
        store.expect(store.instance(3), store.compareAndSet("x", "0", "1"), "false");
        store.expect(store.instance(3), store.compareAndSet("x", "0", "2"), "false");
        expectFinalValue(store, 3, "1");
    }

    static void killedInPut(Case run) throws Exception {
        Store store = Store.of(run, 1);
        boolean returned = store.killDuring(store.instance(1), store.put("y", "1"))
                .awaitEnd(Duration.ZERO)
                .isPresent();
        Worker next = store.addInstance();
        store.awaitValue(next, "x", "0");
        if (returned) {
            store.awaitValue(next, "y", "1");
        }
    }

    static void laggingPut(Case run) throws Exception {
        Store store = Store.of(run, 2);
        Worker laggingInstance = store.instance(2);
        Lag lag = Lag.begin(run, laggingInstance);
        store.call(store.instance(1), store.put("x", "1"));
        store.call(store.instance(1), store.put("y", "1"));
        lag.awaitResultAfterLongLag(store.start(laggingInstance, store.put("x", "2")));
        if (lag.awaitResult(store.start(laggingInstance, get("x"))).equals("2")) {
            run.expect(
                    lag.awaitResult(store.start(laggingInstance, get("y"))).equals("1"),
                    "an instance that shows a write shows the earlier ones too",
                    "{0} shows x = 2, but not the earlier y = 1",
                    laggingInstance.name());
        }
        lag.end();
        expectFinalValue(store, 2, "2");
    }

    /** The lagging instance still has x = 0, while the log has x = 1. */
    static Search.Scenario laggingCompare(String expected) {
        return run -> {
            Store store = Store.of(run, 2);
            Lag lag = Lag.begin(run, store.instance(2));
            store.call(store.instance(1), store.put("x", "1"));
            StoreCall compare = store.compareAndSet("x", expected, "2");
            boolean matches = expected.equals("1");
            store.expectResult(
                    store.instance(2),
                    compare,
                    Boolean.toString(matches),
                    lag.awaitResultAfterLongLag(store.start(store.instance(2), compare)));
            lag.end();
            expectFinalValue(store, 2, matches ? "2" : "1");
        };
    }

    static void writeAfterLaggingPut(Case run) throws Exception {
        Store store = Store.of(run, 2);
        writeDuringLag(run, store, store.put("x", "1"), store.compareAndSet("x", "1", "2"));
    }

    static void writeAfterLaggingCompare(Case run) throws Exception {
        Store store = Store.of(run, 2);
        writeDuringLag(run, store, store.compareAndSet("x", "1", "2"), store.put("x", "1"));
    }

    /** If the lagging instance resends its command, and the duplicate is applied too, the duplicate undoes the other instance's write. */
    private static void writeDuringLag(Case run, Store store, StoreCall lagging, StoreCall other) throws Exception {
        Lag lag = Lag.begin(run, store.instance(2));
        var first = store.start(store.instance(2), lagging);
        lag.callEndsWithin(Store.HOLD);
        var second = store.start(store.instance(1), other);
        lag.awaitResultAfter(Lag.LONG_LAG, first);
        lag.end();
        second.awaitReturn();
        awaitAllWrites(store, 2);
        store.call(store.instance(1), get("x"));
        store.expectOneOrder();
    }

    static void twoCompares(Case run) throws Exception {
        Store store = Store.of(run, 2);
        List<String> results = store.overlap(store.compareAndSet("x", "0", "1"), store.compareAndSet("x", "0", "2"));
        run.expect(
                Collections.frequency(results, "true") == 1,
                "exactly one compareAndSet from 0 succeeds",
                "both returned {0}",
                results.get(0));
        expectFinalValue(store, 2, results.get(0).equals("true") ? "1" : "2");
    }

    /** Writes a marker key, and waits until every instance shows it. Each has then applied all earlier writes, so x is final. */
    private static void awaitAllWrites(Store store, int instances) throws Exception {
        store.call(store.instance(instances), store.put("last", "1"));
        store.awaitEverywhere("last", "1");
    }

    private static void expectFinalValue(Store store, int instances, String value) throws Exception {
        awaitAllWrites(store, instances);
        for (int number = 1; number <= instances; number++) {
            store.expect(store.instance(number), get("x"), value);
        }
    }
}
