package quorumbook.labs.kafka.store;

import java.util.List;
import quorumbook.labs.kafka.store.StoreWalk.Stage;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Recovery;
import quorumbook.labs.kit.Search;
import quorumbook.labs.kit.Worker;

/**
 * The extended check of every stage of the key-value store exercise. The trial cannot inject an exception into the learner's code that
 * applies a command, so it makes the consumer's {@code poll} throw, which every design calls. After that, each call on that instance of the
 * store must return a correct result or throw.
 */
final class FailedPollScenarios {
    private final Case run;
    private final Stage stage;
    private final Store store;

    private FailedPollScenarios(Case run, Stage stage, int instances) throws Exception {
        this.run = run;
        this.stage = stage;
        this.store = Store.of(run, instances);
    }

    static Search search(Stage stage) {
        return Claim.EXTENDED
                .holdsWhen(
                        "poll throws an exception",
                        run -> new FailedPollScenarios(run, stage, 2).whileIdle(),
                        run -> new FailedPollScenarios(run, stage, 2).duringACall(),
                        run -> new FailedPollScenarios(run, stage, 1).atTheStart())
                .parallelism(StoreProject.PARALLELISM)
                .independent();
    }

    /** Injects the failure twice, because a wrong program may be able to recover only once. */
    private void whileIdle() throws Exception {
        for (String value : List.of("1", "2")) {
            Lag.refuseNextFetch(run, store.instance(2));
            store.call(store.instance(1), store.put("x", value));
            expectNothingStale(store.instance(2), value);
        }
    }

    private void duringACall() throws Exception {
        Worker instance = store.instance(2);
        Lag.refuseNextFetch(run, instance);
        if (Recovery.attempt(run, instance, () -> store.expect(instance, store.compareAndSet("x", "0", "1"), "true"))) {
            store.awaitValue(store.instance(1), "x", "1");
        }
        store.call(store.instance(1), store.put("x", "2"));
        expectNothingStale(instance, "2");
    }

    private void atTheStart() throws Exception {
        if (stage == Stage.SNAPSHOTS) {
            store.call(store.instance(1), StoreCall.SNAPSHOT);
        }
        Worker instance = store.newInstance();
        Lag.refuseNextFetch(run, instance);
        store.launch(instance);
        if (Recovery.attempt(run, instance, instance::awaitReturn)) {
            expectNothingStale(instance, "0");
        }
    }

    /** Reads several times, because one exception does not excuse stale results of later calls, which may come from other clients. */
    private void expectNothingStale(Worker instance, String valueOfX) throws Exception {
        expectValueOrException(instance, "x", valueOfX);
        store.call(store.instance(1), store.put("y", "1"));
        expectValueOrException(instance, "y", "1");
        expectValueOrException(instance, "x", valueOfX);
    }

    private void expectValueOrException(Worker instance, String key, String value) throws Exception {
        Recovery.attempt(run, instance, () -> {
            if (stage == Stage.REPLICATE) {
                store.awaitValue(instance, key, value);
            } else {
                store.expect(instance, StoreCall.get(key), value);
            }
        });
    }
}
