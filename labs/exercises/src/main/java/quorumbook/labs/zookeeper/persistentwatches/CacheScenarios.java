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
    private final Model site;
    private final Worker worker;

    CacheScenarios(Case run) throws Exception {
        this.run = run;
        this.site = new Model(run, run.freshZnode("site"));
        this.worker = run.worker("cache");
    }

    /** The path eu/rack10 starts with eu/rack1 but is not below it, which exposes a program that compares paths by prefix. */
    void changesAtEveryDepth() throws Exception {
        start();
        then(() -> site.putAll("eu/rack10"));
        run.charge(PersistentWatches.NO_POLLING, () -> Polling.expectWatch(run, worker));
        for (String name : List.of("eu/rack10/db", "eu/rack10/db/disk", "eu/rack10/db/disk", "eu")) {
            then(() -> site.putAll(name));
        }
        then(() -> site.remove("eu/rack10/db/disk"));
        then(() -> site.remove("eu/rack1"));
    }

    void emptyAtTheStart() throws Exception {
        then(() -> worker.call(Call.of("startCache", site.root())));
        run.step(
                "another client sets the value of the root",
                () -> run.bench().zooKeeper().setData(site.root(), "on".getBytes(UTF_8), -1));
        then(() -> site.putAll("us", "us/rack1", "us"));
        then(site::clear);
        then(() -> site.putAll("us"));
    }

    void changesBetweenReads() throws Exception {
        start();
        run.disturb(worker, deletion().beforeRequest(), update(), updateDuringReport());
        then(() -> site.putAll("eu/rack1"));
        then(run::stopDisturbing);
        ReportOrder.expectFixed(run, worker, CACHE);
        then(() -> site.putAll("us"));
    }

    void oneWatch() throws Exception {
        start();
        expectOneWatch();
        then(() -> site.putAll("eu/rack1", "us"));
        expectOneWatch();
    }

    void disconnectionWhileIdle() throws Exception {
        start();
        then(() -> worker.cutOff(() -> site.recreate("eu/rack1")));
        then(() -> worker.cutOff(() -> site.putAll("eu/rack1", "us", "us/rack2")));
        then(() -> worker.cutOff(this::deleteRack));
        then(() -> site.putAll("us/rack2"));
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
                            site.putAll("eu", "us");
                        })
                        .on(RequestKind.READ));
        then(() -> site.putAll("eu/rack2"));
        then(run::stopDisturbing);
        then(() -> site.putAll("eu/rack2"));
    }

    void nothingChanges() throws Exception {
        start();
        then(() -> site.putAll("us"));
        Polling.expectNone(run, worker, CACHE, PersistentWatches.FOLLOWS);
        run.charge(PersistentWatches.FOLLOWS, () -> then(() -> site.putAll("eu")));
    }

    /** Stops the cache. Reconnects before and after the stop, because a program may add a watcher at each reconnection. */
    void stop() throws Exception {
        start();
        if (run.hasFailed(PersistentWatches.RELOADS)) {
            then(() -> site.putAll("us"));
        } else {
            then(() -> worker.cutOff(() -> site.putAll("us")));
        }
        Idle.await(worker.link());
        worker.call(Call.of("stopCache", site.root()));
        expectNoReaction();
        run.step(
                "the connection is lost for a moment", () -> run.during(new Fault.ClientsCut(worker.link()), () -> {}));
        expectNoReaction();
    }

    void changesWhileLoading() throws Exception {
        run.disturb(worker, update(), deletion(), change("another client creates us", () -> site.putAll("us")));
        start();
        then(run::stopDisturbing);
        then(() -> site.putAll("eu"));
    }

    void changeDuringFirstReport() throws Exception {
        run.disturb(worker, updateDuringReport());
        start();
        then(run::stopDisturbing);
        ReportOrder.expectFixed(run, worker, CACHE);
    }

    void watcherRunsFirst() throws Exception {
        run.disturb(
                worker.prepare(),
                earlyWatcher(worker, "another client writes eu and eu/rack1", () -> site.putAll("eu", "eu/rack1")));
        start();
        then(run::stopDisturbing);
    }

    void randomEvents(Walk walk) throws Exception {
        start();
        site.declareChanges(walk, "eu", "eu/rack1", "eu/rack1/db", "eu/rack10");
        walk.fault(worker, lostRequest().on(RequestKind.READ));
        walk.fault(worker, lostReply().on(RequestKind.READ));
        walk.spacing(1, 2, 4).run(WALK_STEPS, () -> run.converge(worker, CACHE, site::contents));
        expectOneWatch();
    }

    void survives(ZooKeeperFaults faults) throws Exception {
        site.putAll("eu");
        faults.expose(worker);
        Recovery.attempt(run, worker, () -> {
            then(() -> worker.call(Call.of("startCache", site.root())));
            then(() -> faults.whileIdle(worker, () -> site.putAll("eu")));
            faults.end();
            then(() -> site.putAll("eu/rack1"));
        });
    }

    void stopSurvives(ZooKeeperFaults faults) throws Exception {
        start();
        faults.expose(worker);
        if (Recovery.call(run, worker, Call.of("stopCache", site.root())).isPresent()) {
            faults.end();
            expectNoReaction();
        }
    }

    private Disturbance update() {
        return change("another client writes eu and eu/rack1", () -> site.putAll("eu", "eu/rack1"));
    }

    private Disturbance deletion() {
        return change("another client deletes eu/rack1", this::deleteRack)
                .where(request -> !run.hasFailed(PersistentWatches.FOLLOWS));
    }

    /** Deletes eu/rack1 unless {@code FOLLOWS} has failed, so that a cache that keeps deleted znodes fails only that claim. */
    private void deleteRack() throws Exception {
        if (!run.hasFailed(PersistentWatches.FOLLOWS)) {
            site.remove("eu/rack1");
        }
    }

    private Disturbance updateDuringReport() {
        return ReportOrder.changeDuring(
                run, CACHE, "before report returns, another client sets eu", () -> site.putAll("eu"));
    }

    private void expectOneWatch() throws Exception {
        List<String> watched = worker.watches().stream()
                .filter(path -> path.startsWith(site.root()))
                .toList();
        run.detail(
                PersistentWatches.ONE_WATCH,
                () -> run.expect(
                        watched.equals(List.of(site.root())),
                        "the cache watches {0} and nothing below it",
                        "it watches {1}",
                        site.root(),
                        watched));
    }

    /** Fails only if the stopped cache reads after every change. One last read is allowed, as removing the watch also causes an event. */
    private void expectNoReaction() throws Exception {
        boolean reacted = true;
        for (int change = 0; change < CHANGES_AFTER_THE_STOP && reacted; change++) {
            Idle.await(worker.link());
            long before = worker.link().requests(RequestKind.READ);
            Callable<Boolean> hasRead = () -> worker.link().requests(RequestKind.READ) != before;
            site.putAll("us");
            reacted = !run.bench().patience().staysQuiet(Polling.SILENCE, hasRead);
        }
        run.expect(!reacted, "a change causes no read", "the cache read again, so its watcher is still registered");
    }

    private void start() throws Exception {
        site.putAll("eu", "eu/rack1");
        then(() -> {
            worker.call(Call.of("startCache", site.root()));
            // Trigger a report, so that a cache that omits its initial load fails only the claim FOLLOWS.
            if (run.hasFailed(PersistentWatches.FOLLOWS)
                    && run.evidence().reports(CACHE).isEmpty()) {
                site.putAll("eu", "eu/rack1");
            }
        });
    }

    private void then(Trial.Action action) throws Exception {
        action.run();
        run.converge(worker, CACHE, site::contents);
    }
}
