package quorumbook.labs.zookeeper.discovery;

import static quorumbook.labs.kit.Disturbance.change;
import static quorumbook.labs.kit.Disturbance.disconnection;
import static quorumbook.labs.kit.Disturbance.lostReply;
import static quorumbook.labs.kit.Disturbance.lostRequest;

import java.util.List;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Idle;
import quorumbook.labs.kit.Polling;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Walk;
import quorumbook.labs.kit.Worker;

/** The scenarios for the learner's client. After each change, {@code pick} must come to use exactly the servers that are online. */
final class DiscoverScenarios {
    private static final int LOSSES = 6;
    private static final int STEPS = 30;

    /** So many picks that a random choice misses one of five servers less than once in 10^18 runs. */
    private static final Call PICKS = Call.of("pick").as("""
        ((java.util.concurrent.Callable<Object>) () -> {
            var picked = new java.util.TreeSet<String>();
            for (int request = 0; request < 200; request++) picked.add(String.valueOf({0}));
            return picked;
        }).call()""");

    /** A client that abandons a list when a server goes has none until it has read again, and may throw meanwhile. */
    private static final Call PICKS_OR_EXCEPTION = PICKS.as("""
        ((java.util.concurrent.Callable<Object>) () -> {
            try { return {0}; } catch (Exception thrown) { return thrown; }
        }).call()""");

    private final Case run;
    private final Servers servers;
    private final Worker worker;

    DiscoverScenarios(Case run) throws Exception {
        this.run = run;
        this.servers = new Servers(run);
        this.worker = run.worker("client");
        servers.start(1);
        servers.start(2);
    }

    void firstList() throws Exception {
        run.disturb(
                worker,
                change("this reply is slow", () -> run.pauseForProgram(Idle.MOMENT, "discover may return too early")));
        worker.call(Call.of("discover", servers.path()));
        worker.expect(PICKS, servers.online());
    }

    void serversComeOnline() throws Exception {
        run.disturb(worker, change("{0} comes online", () -> servers.start(5), servers.address(5)));
        discover();
        then(() -> start(3));
        run.charge(Discovery.NO_POLLING, () -> Polling.expectWatch(run, worker));
        then(run::stopDisturbing);
        then(() -> start(4));
    }

    void serverGoesOfflineAtTheStart() throws Exception {
        run.disturb(worker, change("{0} goes offline", () -> servers.stop(1), servers.address(1)));
        discover();
        then(run::stopDisturbing);
        then(() -> start(3));
    }

    void serversGoOffline() throws Exception {
        servers.start(3);
        discover();
        run.disturb(
                worker,
                change("{0} goes offline", () -> servers.stop(1), servers.address(1)),
                change(
                        "{0} goes offline, and {1} comes online",
                        () -> servers.replace(3, 4), servers.address(3), servers.address(4)),
                change("{0} restarts, and gets a new znode", () -> servers.replace(1, 1), servers.address(1)));
        then(() -> stop(2));
        then(run::stopDisturbing);
        then(() -> start(2));
    }

    void outageWhileIdle() throws Exception {
        discover();
        outage(() -> worker.expect(PICKS, servers.online()));
    }

    /** The client may know the new server already, or not. */
    void outageDuringReads() throws Exception {
        discover();
        String known = servers.online().toString();
        run.disturb(
                worker,
                disconnection(
                        "this reply is lost, and ZooKeeper stays unreachable",
                        () -> outage(() -> {
                            String picked = worker.call(PICKS);
                            run.expect(
                                    picked.equals(known)
                                            || picked.equals(servers.online().toString()),
                                    "pick() uses the last known list {0}",
                                    "it uses {1}",
                                    known,
                                    picked);
                        })));
        start(3);
        run.stopDisturbing();
    }

    void changesDuringOutages() throws Exception {
        discover();
        then(() -> worker.cutOff(() -> {
            stop(1);
            start(3);
        }));
        then(() -> worker.cutOff(() -> stop(2)));
        then(() -> start(4));
    }

    /** The task promises that ZooKeeper is reachable when {@code discover} is called. */
    void lostReads() throws Exception {
        discover();
        run.disturb(
                worker,
                lostRequest().on(RequestKind.READ).repeated(LOSSES),
                disconnection("this reply is lost, and {0} goes offline", () -> servers.stop(1), servers.address(1))
                        .on(RequestKind.READ));
        then(() -> start(3));
        then(run::stopDisturbing);
        then(() -> stop(2));
    }

    void nothingChanges() throws Exception {
        discover();
        then(() -> start(3));
        Polling.expectNone(run, worker);
        run.charge(Discovery.NEW_SERVERS, () -> then(() -> start(4)));
    }

    void walk(Walk walk) throws Exception {
        discover();
        for (int server : List.of(1, 2, 3, 4)) {
            String address = servers.address(server);
            walk.action("{0} comes online", () -> servers.start(server), address)
                    .when(() -> !servers.online().contains(address))
                    .weight(8);
            walk.action("{0} goes offline", () -> servers.stop(server), address)
                    .when(() -> servers.online().contains(address)
                            && servers.online().size() > 1)
                    .weight(8);
        }
        walk.fault(worker, lostRequest().on(RequestKind.READ));
        walk.fault(worker, lostReply().on(RequestKind.READ));
        walk.spacing(1, 2, 1, 4).run(STEPS, this::converge);
    }

    /** Each refused connection fails one read, so the action runs when a whole refresh has had time to fail. */
    private void outage(Trial.Action action) throws Exception {
        worker.cutOff(() -> {
            run.pauseForProgram(Idle.MOMENT, "a whole refresh fails");
            action.run();
        });
    }

    private void discover() throws Exception {
        then(() -> worker.call(Call.of("discover", servers.path())));
    }

    private void start(int server) throws Exception {
        run.step("{0} comes online", () -> servers.start(server), servers.address(server));
    }

    private void stop(int server) throws Exception {
        run.step("{0} goes offline", () -> servers.stop(server), servers.address(server));
    }

    private void then(Trial.Action action) throws Exception {
        action.run();
        converge();
    }

    private void converge() throws Exception {
        run.settle();
        worker.awaitResult(PICKS_OR_EXCEPTION, servers.online());
    }
}
