package quorumbook.labs.zookeeper.persistentwatches;

import static java.nio.charset.StandardCharsets.UTF_8;
import static quorumbook.labs.kit.Disturbance.change;
import static quorumbook.labs.kit.Disturbance.disconnection;
import static quorumbook.labs.kit.Disturbance.earlyWatcher;
import static quorumbook.labs.kit.Disturbance.lostReply;
import static quorumbook.labs.kit.Disturbance.lostRequest;

import java.util.List;
import java.util.concurrent.Callable;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Idle;
import quorumbook.labs.kit.Model;
import quorumbook.labs.kit.OrdinaryData;
import quorumbook.labs.kit.Polling;
import quorumbook.labs.kit.Recovery;
import quorumbook.labs.kit.ReportOrder;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Walk;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.ZooKeeperFaults;

/** The scenarios for the learner's cache. After each change its last report must match the tree. */
final class CacheScenarios {
    private static final String CACHE = "cache";
    private static final int CHANGES_AFTER_THE_STOP = 6;
    private static final int WALK_STEPS = 20;

    private final Case run;
    private final Model tree;
    private final Worker worker;

    CacheScenarios(Case run) throws Exception {
        this.run = run;
        this.tree = new Model(run, run.freshZnode("site"));
        this.worker = run.worker("cache");
    }

    /** The path eu/rack10 starts with eu/rack1 but is not below it, which exposes a program that compares paths by prefix. */
    void changesAtEveryDepth() throws Exception {
        start();
        runAndConverge(() -> tree.putAll("eu/rack10"));
        run.charge(PersistentWatches.NO_POLLING, () -> Polling.expectWatch(run, worker));
        for (String name : List.of("eu/rack10/db", "eu/rack10/db/disk", "eu/rack10/db/disk", "eu")) {
            runAndConverge(() -> tree.putAll(name));
        }
        runAndConverge(() -> tree.remove("eu/rack10/db/disk"));
        runAndConverge(() -> tree.remove("eu/rack1"));
    }

    void emptyAtTheStart() throws Exception {
        runAndConverge(() -> worker.call(Call.of("startCache", tree.root())));
        run.step(
                "another client sets the value of the root",
                () -> run.bench().zooKeeper().setData(tree.root(), "on".getBytes(UTF_8), -1));
        runAndConverge(() -> tree.putAll("us", "us/rack1", "us"));
        runAndConverge(tree::clear);
        runAndConverge(() -> tree.putAll("us"));
    }

    void changesBetweenReads() throws Exception {
        start();
        run.disturb(worker, deletion().beforeRequest(), update(), updateDuringReport());
        runAndConverge(() -> tree.putAll("eu/rack1"));
        runAndConverge(run::stopDisturbing);
        ReportOrder.expectFixed(run, worker, CACHE);
        runAndConverge(() -> tree.putAll("us"));
    }

    void oneWatch() throws Exception {
        start();
        expectOneWatch();
        runAndConverge(() -> tree.putAll("eu/rack1", "us"));
        expectOneWatch();
    }

    void disconnectionWhileIdle() throws Exception {
        start();
        runAndConverge(() -> worker.cutOff(() -> tree.recreate("eu/rack1")));
        runAndConverge(() -> worker.cutOff(() -> tree.putAll("eu/rack1", "us", "us/rack2")));
        runAndConverge(() -> worker.cutOff(this::deleteRack));
        runAndConverge(() -> tree.putAll("us/rack2"));
        expectOneWatch();
    }

    /** Drops reads only after {@code startCache} has returned, because the task mentions failures only for the watcher's reads. */
    void lostReads() throws Exception {
        start();
        run.disturb(
                worker,
                lostRequest().on(RequestKind.READ).repeated(3),
                disconnection("this reply is lost, and znodes change before the client reconnects", () -> {
                            deleteRack();
                            tree.putAll("eu", "us");
                        })
                        .on(RequestKind.READ));
        runAndConverge(() -> tree.putAll("eu/rack2"));
        runAndConverge(run::stopDisturbing);
        runAndConverge(() -> tree.putAll("eu/rack2"));
    }

    void nothingChanges() throws Exception {
        start();
        runAndConverge(() -> tree.putAll("us"));
        Polling.expectNone(run, worker, CACHE, PersistentWatches.FOLLOWS);
        run.charge(PersistentWatches.FOLLOWS, () -> runAndConverge(() -> tree.putAll("eu")));
    }

    /**
     * Stops the cache. A program may add a watcher at each reconnection, so this reconnects after the stop, and also before it unless
     * {@code RELOADS} has failed.
     */
    void stop() throws Exception {
        start();
        if (run.hasFailed(PersistentWatches.RELOADS)) {
            runAndConverge(() -> tree.putAll("us"));
        } else {
            runAndConverge(() -> worker.cutOff(() -> tree.putAll("us")));
        }
        Idle.await(worker.link());
        worker.call(Call.of("stopCache", tree.root()));
        expectNoReaction();
        run.step(
                "the connection is lost for a moment", () -> run.during(new Fault.ClientsCut(worker.link()), () -> {}));
        expectNoReaction();
    }

    void changesWhileLoading() throws Exception {
        run.disturb(worker, update(), deletion(), change("another client creates us", () -> tree.putAll("us")));
        start();
        runAndConverge(run::stopDisturbing);
        runAndConverge(() -> tree.putAll("eu"));
    }

    void changeDuringFirstReport() throws Exception {
        run.disturb(worker, updateDuringReport());
        start();
        runAndConverge(run::stopDisturbing);
        ReportOrder.expectFixed(run, worker, CACHE);
    }

    void watcherRunsFirst() throws Exception {
        run.disturb(
                worker.prepare(),
                earlyWatcher(worker, "another client writes eu and eu/rack1", () -> tree.putAll("eu", "eu/rack1")));
        start();
        runAndConverge(run::stopDisturbing);
    }

    void randomEvents(Walk walk) throws Exception {
        start();
        tree.declareChanges(walk, "eu", "eu/rack1", "eu/rack1/db", "eu/rack10");
        walk.fault(worker, lostRequest().on(RequestKind.READ));
        walk.fault(worker, lostReply().on(RequestKind.READ));
        walk.spacing(1, 2, 4).run(WALK_STEPS, () -> run.converge(worker, CACHE, tree::contents));
        expectOneWatch();
    }

    static void ordinaryTree(Case run) throws Exception {
        OrdinaryData data = run.data();
        Model tree = new Model(run, data.freshZnode("site"));
        tree.fill(data);
        Worker worker = run.worker("cache");
        worker.call(Call.of("startCache", tree.root()));
        Trial.Action converge = () -> run.converge(worker, CACHE, tree::contents);
        converge.run();
        tree.change(data, converge);
        if (data.has("a descendant's path contains the root's path again")) {
            String copy = "backup";
            tree.putAll(copy);
            for (String name : tree.root().substring(1).split("/", -1)) {
                copy += "/" + name;
                tree.putAll(copy);
            }
            tree.putAll(copy + "/rack1");
            converge.run();
        }
    }

    void survivesFaults(ZooKeeperFaults faults) throws Exception {
        tree.putAll("eu");
        faults.expose(worker);
        Recovery.attempt(run, worker, () -> {
            runAndConverge(() -> worker.call(Call.of("startCache", tree.root())));
            runAndConverge(() -> faults.whileIdle(worker, () -> tree.putAll("eu")));
            faults.end();
            runAndConverge(() -> tree.putAll("eu/rack1"));
        });
    }

    void stopSurvives(ZooKeeperFaults faults) throws Exception {
        start();
        faults.expose(worker);
        if (Recovery.call(run, worker, Call.of("stopCache", tree.root())).isPresent()) {
            faults.end();
            expectNoReaction();
        }
    }

    private Disturbance update() {
        return change("another client writes eu and eu/rack1", () -> tree.putAll("eu", "eu/rack1"));
    }

    private Disturbance deletion() {
        return change("another client deletes eu/rack1", this::deleteRack)
                .where(request -> !run.hasFailed(PersistentWatches.FOLLOWS));
    }

    /** Deletes eu/rack1 unless {@code FOLLOWS} has failed, so that a cache that keeps deleted znodes fails only that claim. */
    private void deleteRack() throws Exception {
        if (!run.hasFailed(PersistentWatches.FOLLOWS)) {
            tree.remove("eu/rack1");
        }
    }

    private Disturbance updateDuringReport() {
        return ReportOrder.changeDuring(
                run, CACHE, "before report returns, another client sets eu", () -> tree.putAll("eu"));
    }

    private void expectOneWatch() throws Exception {
        List<String> watched = worker.watches().stream()
                .filter(path -> path.startsWith(tree.root()))
                .toList();
        run.detail(
                PersistentWatches.ONE_WATCH,
                () -> run.expect(
                        watched.equals(List.of(tree.root())),
                        "the cache watches {0} and nothing below it",
                        "it watches {1}",
                        tree.root(),
                        watched));
    }

    /** Fails only if the stopped cache reads after every change. One last read is allowed, as removing the watch also causes an event. */
    private void expectNoReaction() throws Exception {
        boolean reacted = true;
        for (int change = 0; change < CHANGES_AFTER_THE_STOP && reacted; change++) {
            Idle.await(worker.link());
            long before = worker.link().requests(RequestKind.READ);
            Callable<Boolean> hasRead = () -> worker.link().requests(RequestKind.READ) != before;
            tree.putAll("us");
            reacted = !run.bench().patience().staysQuiet(Polling.SILENCE, hasRead);
        }
        run.expect(!reacted, "a change causes no read", "the cache read again, so its watcher is still registered");
    }

    private void start() throws Exception {
        tree.putAll("eu", "eu/rack1");
        runAndConverge(() -> {
            worker.call(Call.of("startCache", tree.root()));
            // Trigger a report, so that a cache that omits its initial load fails only the claim FOLLOWS.
            if (run.hasFailed(PersistentWatches.FOLLOWS)
                    && run.evidence().reports(CACHE).isEmpty()) {
                tree.putAll("eu", "eu/rack1");
            }
        });
    }

    private void runAndConverge(Trial.Action action) throws Exception {
        action.run();
        run.converge(worker, CACHE, tree::contents);
    }
}
