package quorumbook.labs.zookeeper.quorumloss;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Ensembles;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Subtree;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.observe.FourLetterWords;
import quorumbook.labs.observe.Role;
import quorumbook.labs.observe.Srvr;
import quorumbook.labs.program.Reach;
import quorumbook.labs.workload.TreeWalk;

/**
 * Makes the ensemble lose its majority twice: once for the predictions, and once for the learner's program. Followers are paused and not
 * killed, because the leader then continues for {@code syncLimit} ticks and logs a write that it cannot commit.
 */
final class OutageScript {
    static final String EXPERIMENT = "one server fails, and then a second";
    static final String HEALTHY = "all servers run";
    static final String OUTAGE = "the majority is lost for a while";

    static final String IN_FLIGHT_ID = "order-3";
    static final String DURING_OUTAGE_ID = "order-4";

    static final Note<Long> TOLERATED_FAILURES = Note.number("failures that writes survived");
    static final Note<Boolean> MINORITY_ANSWERED_READ = Note.flag("a minority answered a read");
    static final Note<Boolean> RETURNED_EARLY = Note.flag("append returned without a majority");

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    /** Time for one connection attempt to fail the waiting requests. A client with one address retries at least every two seconds. */
    private static final Duration FAILED_CONNECT_TIME = Duration.ofMillis(2_500);

    private final Trial trial;
    private final Cluster cluster;

    OutageScript(Trial trial) {
        this.trial = trial;
        this.cluster = trial.cluster();
    }

    void run() throws Exception {
        trial.phase(EXPERIMENT);
        Ensembles.repair(cluster);
        experiment(Ensembles.awaitLeader(cluster));
        NodeId leader = Ensembles.awaitLeader(cluster);
        String log = trial.given("log") + "-" + trial.number();
        ZooKeeper reader = trial.client(cluster.client(leader).toString());
        reader.create(log, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        List<Worker> clients = trial.workers("client", 2);
        trial.phase(HEALTHY);
        for (int each = 0; each < clients.size(); each++) {
            Worker client = clients.get(each);
            client.connectTo(new Reach(client.link(leader).endpoint().toString(), ""))
                    .start(Call.of("append", log, "order-" + (each + 1)));
        }
        for (Worker client : clients) {
            client.awaitReturn();
        }
        clients.get(0)
                .awaitThat(
                        "the log after append(…)",
                        List.of("order-1", "order-2"),
                        () -> new Subtree(readTree(reader, log))
                                .childData().values().stream().sorted().toList());

        trial.phase(OUTAGE);
        interruptWrites(leader, log, clients.get(0), clients.get(1));
        NodeId nextLeader = Ensembles.awaitLeader(cluster);
        for (Worker client : clients) {
            client.awaitReturn();
        }
        ZooKeeper nextReader = trial.client(cluster.client(nextLeader).toString());
        trial.bench().note(readTree(nextReader, log));
        if (survivedOutage()) {
            trial.closeWorkers();
            AppendScenarios scenarios = new AppendScenarios(nextLeader, nextReader);
            trial.search(scenarios.search(), LaggingFollowerScenario.search(), scenarios.searchWithOrdinaryData());
        }
    }

    private boolean survivedOutage() {
        Evidence evidence = Evidence.of(trial.bench().history()).lastTrial();
        return !evidence.get(RETURNED_EARLY)
                && Stream.of(IN_FLIGHT_ID, DURING_OUTAGE_ID)
                        .allMatch(id -> Collections.frequency(
                                        evidence.tree().childData().values(), id)
                                == 1);
    }

    private void experiment(NodeId leader) throws Exception {
        ZooKeeper client = trial.client(cluster.client(leader).toString());
        String path = trial.given("log") + "-experiment-" + trial.number();
        trial.during(new Fault.Pause(follower(leader, 0)), () -> {
            // If this fails, the machine is too busy for the experiment and every check is unknown.
            client.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            trial.during(new Fault.Pause(follower(leader, 1)), () -> {
                trial.note(TOLERATED_FAILURES, works(() -> client.setData(path, new byte[1], -1)) ? 2L : 1L);
                awaitLooking(leader);
                trial.note(MINORITY_ANSWERED_READ, works(() -> client.getData(path, false, null)));
            });
        });
    }

    /**
     * Starts one append as the majority is lost, and another during the outage. A program that opens a session for each call has no write
     * in flight here, so {@link AppendScenarios} tests such a program with a lost reply.
     */
    private void interruptWrites(NodeId leader, String log, Worker first, Worker second) throws Exception {
        trial.during(
                new Fault.Pause(follower(leader, 0)),
                () -> trial.during(new Fault.Pause(follower(leader, 1)), () -> {
                    first.start(Call.of("append", log, IN_FLIGHT_ID));
                    awaitLooking(leader);
                    second.start(Call.of("append", log, DURING_OUTAGE_ID));
                    Callable<Boolean> returned = () -> Stream.of(first, second)
                            .anyMatch(each ->
                                    each.end().isPresent() && each.failure().isEmpty());
                    trial.note(RETURNED_EARLY, !trial.bench().patience().staysQuiet(FAILED_CONNECT_TIME, returned));
                }));
    }

    private NodeId follower(NodeId leader, int index) {
        return follower(cluster, leader, index);
    }

    static NodeId follower(Cluster cluster, NodeId leader, int index) {
        return cluster.spec().nodes().stream()
                .map(NodeSpec::id)
                .filter(server -> !server.equals(leader))
                .toList()
                .get(index);
    }

    private void awaitLooking(NodeId leader) throws InterruptedException {
        if (!Eventually.look(
                        TIMEOUT,
                        () -> Srvr.parse(FourLetterWords.ask("srvr", leader, cluster.client(leader), TIMEOUT))
                                .role(),
                        Role.LOOKING::equals)
                .satisfied()) {
            throw new ClusterException(Message.of("{0} has not stepped down without a majority.", leader));
        }
    }

    private Event.TreeSeen readTree(ZooKeeper client, String path) throws KeeperException, InterruptedException {
        return TreeWalk.see(client, path, trial.bench().clock());
    }

    private static boolean works(Trial.Action request) throws Exception {
        try {
            request.run();
            return true;
        } catch (KeeperException.ConnectionLossException e) {
            return false;
        }
    }
}
