package quorumbook.labs.zookeeper.quorumloss;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import quorumbook.labs.Patience;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.fault.ClientLink;
import quorumbook.labs.fault.ClientRequest;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Ensembles;
import quorumbook.labs.kit.Search;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.program.Halt;

/**
 * The client loses its connection to the leader during a write, and reconnects to a follower that lacks the write. Isolating that follower
 * would not work: an isolated follower does not accept the session, and one that accepts it has received all earlier commits. So the commit
 * itself is delayed, by pausing the other two followers.
 */
final class LaggingFollowerScenario {
    /** Limits each wait for the lag. After {@code syncLimit} ticks the leader steps down, and the follower closes its connections. */
    private static final Duration MAX_LAG = Duration.ofSeconds(2);

    private final Case run;
    private final Cluster cluster;
    private final AppendScenarios initialScenarios;
    private final Worker client;
    private final CompletableFuture<ClientRequest> firstWrite = new CompletableFuture<>();
    private final Halt heldWrite = new Halt();
    private volatile boolean waitsForLeader;

    private LaggingFollowerScenario(Case run) throws Exception {
        this.run = run;
        this.cluster = run.cluster();
        this.initialScenarios = AppendScenarios.withCurrentLeader(run);
        this.client = initialScenarios.worker(run, "client 1");
    }

    static Search search() {
        return QuorumLoss.WAITS
                .holdsWhen(
                        "append reconnects to a follower that lags", run -> new LaggingFollowerScenario(run).append())
                .parallelism(1);
    }

    private void append() throws Exception {
        String log = initialScenarios.createLog(run);
        run.disturbAlways(
                client,
                Disturbance.changeAt("two followers pause, so the leader cannot commit the next write yet", write -> {
                            firstWrite.complete(write);
                            heldWrite.standStill();
                        })
                        .beforeRequest()
                        .where(this::isFirstWrite));
        client.start(Call.of("append", log, AppendScenarios.ID));
        try {
            run.await(
                    Worker.CALL_TIMEOUT,
                    () -> firstWrite.isDone() || hasEnded(),
                    Boolean::booleanValue,
                    "append(…) sends a write",
                    "it is still running, and has sent none");
            if (firstWrite.isDone()) {
                run.during(
                        new Fault.Pause(follower(0)),
                        () -> run.during(new Fault.Pause(follower(1)), this::reconnectToLaggingFollower));
            }
        } finally {
            heldWrite.goOn();
        }
        Ensembles.awaitLeader(cluster);
        client.awaitReturn();
        run.stopDisturbing();
        AppendScenarios.withCurrentLeader(run).expectOnce(run, log, AppendScenarios.ID);
    }

    /** Also sets {@link #waitsForLeader} at a later write or sync, because this predicate sees each request before the server. */
    private boolean isFirstWrite(ClientRequest request) {
        boolean writes = request.is(RequestKind.WRITE);
        if (firstWrite.isDone() && (writes || request.operation().equals("sync"))) {
            waitsForLeader = true;
        }
        return writes && !firstWrite.isDone();
    }

    /**
     * Lets the delayed write reach the leader, and redirects the client to the lagging follower. Then waits up to {@link #MAX_LAG} until
     * the program's call ends or the program sends a request that needs the leader.
     */
    private void reconnectToLaggingFollower() throws Exception {
        Patience patience = run.bench().patience();
        ClientLink link = client.link(initialScenarios.leader());
        NodeId lagging = follower(2);
        heldWrite.goOn();
        patience.holds(MAX_LAG, () -> Ensembles.hasOutstandingRequest(cluster, initialScenarios.leader()));
        waitsForLeader = false;
        run.step(
                "your {0} reaches the leader, which logs it",
                () -> {}, firstWrite.get().operation());
        run.step(
                "the connection is lost, and the client reconnects to {0}",
                () -> link.redirect(cluster.client(lagging)), lagging);
        patience.holds(MAX_LAG, () -> waitsForLeader || hasEnded());
        run.step("the followers resume, and the leader commits what it has logged", () -> {});
    }

    private boolean hasEnded() {
        return client.end().isPresent();
    }

    private NodeId follower(int index) {
        return OutageScript.follower(cluster, initialScenarios.leader(), index);
    }
}
