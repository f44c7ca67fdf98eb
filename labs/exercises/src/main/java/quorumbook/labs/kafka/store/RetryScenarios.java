package quorumbook.labs.kafka.store;

import static quorumbook.labs.kafka.store.StoreCall.get;

import java.util.ArrayList;
import java.util.List;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.ConcurrentCalls;
import quorumbook.labs.kit.Idle;
import quorumbook.labs.kit.Worker;

/** The scenarios of the third stage of the key-value store exercise, in which clients repeat their calls with the same id. */
final class RetryScenarios {
    private RetryScenarios() {}

    /** Before each repetition, x is set to a value that a second execution of the call would visibly change. */
    static void lostAnswers(Case run) throws Exception {
        Store store = Store.of(run, 2);
        Worker first = store.instance(1);
        var put = repeatPut(run, store, store.instance(2));

        var succeeded = store.start(first, store.compareAndSet("x", "2", "3"));
        succeeded.awaitReturn();
        var failed = store.start(first, store.compareAndSet("x", "2", "3"));
        failed.awaitReturn();
        expectRepeat(run, store, succeeded, store.instance(2), "3");
        store.call(first, store.put("x", "2"));
        store.expect(first, get("x"), "2");
        expectRepeat(run, store, failed, store.instance(2), "2");
        expectRepeat(run, store, succeeded, store.addInstance(), "2");
        expectRepeat(run, store, put, first, "2");
    }

    static void repeatedPut(Case run) throws Exception {
        Store store = Store.of(run, 1);
        repeatPut(run, store, store.instance(1));
    }

    private static ConcurrentCalls<StoreCall>.Started repeatPut(Case run, Store store, Worker instance)
            throws Exception {
        var put = store.start(store.instance(1), store.put("x", "1"));
        put.awaitReturn();
        store.call(store.instance(1), store.put("x", "2"));
        expectRepeat(run, store, put, instance, "2");
        return put;
    }

    /** Repeats a call that has returned, and expects that x keeps the given value. */
    static void expectRepeat(
            Case run, Store store, ConcurrentCalls<StoreCall>.Started call, Worker instance, String value)
            throws Exception {
        store.expectFirstResult(call.alsoOn(instance));
        String now = store.call(instance, get("x"));
        run.expect(
                now.equals(value),
                "the repeated call changes nothing, so x stays {0}",
                "x is {1} after {2} was repeated on {3}",
                value,
                now,
                call.input(),
                instance.name());
    }

    static void killedInCompare(Case run) throws Exception {
        Store store = Store.of(run, 2);
        Lag lag = Lag.begin(run, store.instance(2));
        StoreCall compare = store.compareAndSet("x", "0", "1");
        var call = store.killDuring(store.instance(1), compare);
        store.expectResult(store.instance(2), compare, "true", lag.awaitResult(call.repeatOn(store.instance(2))));
        lag.end();
        store.expectLinearizable(store.instance(2), "x");
    }

    /** The first attempt of a call may reach the log only after the call's repetition and after a later write. */
    static void slowFirstAttempt(Case run) throws Exception {
        Store store = Store.of(run, 2);
        StoreCall compare = store.compareAndSet("x", "0", "1");
        List<String> results = store.overlap(compare, compare, store.put("x", "0"));
        store.expectSameResult(compare, List.of(store.instance(1), store.instance(2)), results);
        store.expect(store.instance(1), get("x"), "0");
    }

    static void leaderDies(Case run) throws Exception {
        Store store = Store.of(run, StoreProject.INSTANCES);
        Worker spare = store.instance(3);
        // Write once before the pause, because a producer's first write may contact any broker, even a paused one.
        store.call(store.instance(2), store.put("y", "0"));
        List<ConcurrentCalls<StoreCall>.Started> writes = new ArrayList<>();
        LeaderCrash.crashAfterWrites(run, store.logTopic(), () -> {
            writes.add(store.start(store.instance(1), store.put("x", "1")));
            writes.add(store.start(store.instance(2), store.compareAndSet("y", "0", "1")));
            writes.get(0).awaitEnd(Store.HOLD);
            run.pauseForProgram(Idle.MOMENT, "the writes reach the leader");
        });
        // These writes reuse the offsets of the lost records, for which an instance may be waiting.
        store.call(spare, store.put("z", "1"));
        store.call(spare, store.put("z", "2"));
        for (var write : writes) {
            if (write.awaitEnd(Store.HOLD.multipliedBy(3)).isEmpty()) {
                write.repeatOn(spare).awaitReturn();
            }
        }
        store.expectLinearizable(spare, "x", "y", "z");
    }
}
