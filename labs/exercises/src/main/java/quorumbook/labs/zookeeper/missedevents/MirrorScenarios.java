package quorumbook.labs.zookeeper.missedevents;

import static quorumbook.labs.kit.Disturbance.change;
import static quorumbook.labs.kit.Disturbance.disconnection;
import static quorumbook.labs.kit.Disturbance.earlyWatcher;
import static quorumbook.labs.kit.Disturbance.expiry;
import static quorumbook.labs.kit.Disturbance.lostRequest;

import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Idle;
import quorumbook.labs.kit.Model;
import quorumbook.labs.kit.OrdinaryData;
import quorumbook.labs.kit.Polling;
import quorumbook.labs.kit.Recovery;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Walk;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.ZooKeeperFaults;

/** The scenarios for the learner's {@code mirror}. After each change its last report must match the tree. */
final class MirrorScenarios {
    private static final int WALK_STEPS = 20;

    private final Case run;
    private final Model tree;
    private final Worker worker;

    MirrorScenarios(Case run) throws Exception {
        this.run = run;
        this.tree = new Model(run, run.freshZnode("stock"));
        this.worker = run.worker("mirror");
        tree.putAll("apples", "pears");
    }

    void changesBetweenReads() throws Exception {
        expectMirrorToFollow(
                change("another client creates figs", () -> tree.putAll("figs")),
                change("another client sets apples", () -> tree.putAll("apples")),
                change("another client deletes apples", () -> tree.remove("apples")),
                change("another client deletes pears", () -> tree.remove("pears")),
                change("another client deletes apples and creates it again", () -> tree.recreate("apples")));
    }

    void lostReads() throws Exception {
        expectMirrorToFollow(
                lostRequest().repeated(3),
                disconnection("this reply is lost, and children change before the client reconnects", this::changeAll));
    }

    /**
     * Changes the tree while the mirror is disconnected. The first change recreates a child, which leaves all names and versions as they
     * were. Nothing else changes with it, so that no other change can trigger the report.
     */
    void disconnectionWhileIdle() throws Exception {
        start();
        runAndConverge(() -> worker.cutOff(() -> tree.recreate("apples")));
        runAndConverge(() -> worker.cutOff(this::changeAll));
        expectEveryWatch();
    }

    void expiryDuringReads() throws Exception {
        // Skip this if the program has already failed on lost connections, because an expiry during a read begins with
        // a lost connection.
        if (!run.hasFailed(MissedEvents.CATCHES_UP)) {
            expectMirrorToFollow(expiry(worker), lostRequest().onlyInRecovery());
        }
    }

    /** Expires the mirror's session twice in a row, since the new session needs the same handling as the original session. */
    void expiryWhileIdle() throws Exception {
        start();
        for (int session = 0; session < 2; session++) {
            runAndConverge(() -> worker.cutOff(() -> {
                worker.expireSessions();
                changeAll();
            }));
        }
        expectEveryWatch();
    }

    void nothingChanges() throws Exception {
        start();
        runAndConverge(this::changeAValue);
        Polling.expectNone(run, worker, "mirror", MissedEvents.FOLLOWS);
        expectEveryWatch();
    }

    void watcherRunsFirst() throws Exception {
        run.disturb(worker.prepare(), earlyWatcher(worker, "children change", this::changeAll));
        start();
        run.stopDisturbing();
        runAndConverge(() -> run.pauseForProgram(Idle.MOMENT, "the delayed thread reports"));
    }

    void randomEvents(Walk walk) throws Exception {
        start();
        tree.declareChanges(walk, "apples", "pears", "plums");
        walk.fault(worker, lostRequest());
        walk.fault(worker, expiry(worker));
        walk.spacing(1, 2, 4).run(WALK_STEPS, () -> run.converge(worker, "mirror", tree::contents));
        expectEveryWatch();
    }

    static void ordinaryChildren(Case run) throws Exception {
        OrdinaryData data = run.data();
        Model tree = new Model(run, data.freshZnode("stock"));
        if (!data.has("the znode has no children at first")) {
            tree.putAll("apples");
        }
        Worker worker = run.worker("mirror").start(Call.of("mirror", tree.root()));
        Trial.Action converge = () -> run.converge(worker, "mirror", tree::contents);
        converge.run();
        tree.fill(data);
        if (data.has("a znode has no data")) {
            tree.putWithoutData("bare");
            converge.run();
            tree.putWithoutData(data.names().get(1));
        }
        converge.run();
        tree.change(data, converge);
    }

    void survivesFaults(ZooKeeperFaults faults) throws Exception {
        faults.expose(worker);
        Recovery.attempt(run, worker, () -> {
            start();
            runAndConverge(() -> faults.whileIdle(worker, () -> tree.remove("pears")));
            faults.end();
            runAndConverge(() -> tree.putAll("apples"));
            runAndConverge(() -> tree.putAll("limes"));
        });
    }

    private void expectMirrorToFollow(Disturbance... disturbances) throws Exception {
        run.disturb(worker, disturbances);
        start();
        runAndConverge(() -> tree.putAll("plums"));
        runAndConverge(this::changeAValue);
        runAndConverge(() -> delete("plums"));
        runAndConverge(run::stopDisturbing);
        expectEveryWatch();
    }

    /** Changes every child, because a lost watch is noticed only when its znode changes. If FOLLOWS has failed, only adds a child. */
    private void expectEveryWatch() throws Exception {
        if (run.hasFailed(MissedEvents.FOLLOWS)) {
            runAndConverge(() -> tree.putAll("limes"));
            return;
        }
        for (String name : tree.contents().keySet()) {
            runAndConverge(() -> tree.putAll(name));
        }
        runAndConverge(() -> tree.putAll("limes"));
        runAndConverge(() -> tree.recreate("limes"));
        runAndConverge(tree::clear);
    }

    private void start() throws Exception {
        runAndConverge(() -> worker.start(Call.of("mirror", tree.root())));
        run.charge(MissedEvents.NO_POLLING, () -> Polling.expectWatch(run, worker));
    }

    private void runAndConverge(Trial.Action action) throws Exception {
        action.run();
        run.converge(worker, "mirror", tree::contents);
    }

    /** Changes a child's value. If FOLLOWS has already failed, adds a child instead, so that the mistake is counted only once. */
    private void changeAValue() throws Exception {
        tree.putAll(run.hasFailed(MissedEvents.FOLLOWS) ? "kiwis" : "apples");
    }

    /** Deletes the child unless FOLLOWS has failed, so that a mirror that keeps deleted children fails only that claim. */
    private void delete(String child) throws Exception {
        if (!run.hasFailed(MissedEvents.FOLLOWS)) {
            tree.remove(child);
        }
    }

    private void changeAll() throws Exception {
        delete("pears");
        tree.putAll("dates");
        tree.recreate("apples");
    }
}
