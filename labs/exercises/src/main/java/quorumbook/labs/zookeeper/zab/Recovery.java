package quorumbook.labs.zookeeper.zab;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.Kept;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Ensembles;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.observe.Stored;
import quorumbook.labs.observe.TreeChange;
import quorumbook.labs.observe.Zxid;

/** Reads the transaction logs after the learner's two writes, and restarts two different majorities from the same data files. */
final class Recovery {
    static final NodeId LEADER = NodeId.zk(3);
    static final String MAJORITY_ZNODE = "majority";
    static final String LEADER_ONLY_ZNODE = "alone";
    static final String WITHOUT_LEADER = "only zk1 and zk2 come back";
    static final String WITH_LEADER = "only zk2 and zk3 come back";
    static final Note<List<String>> LOGGED_BY = Note.words("servers that logged ", " ");
    static final Note<List<String>> ALIVE = Note.words("servers that are not down", " ");
    static final Note<List<String>> CHILDREN = Note.words("znodes on zk2 after the recovery", " ");

    /** This server has logged neither of the learner's two writes, so any such write that it serves has come from the new leader. */
    private static final NodeId LAGGING_SERVER = NodeId.zk(2);

    private static final List<NodeId> SERVERS = List.of(NodeId.zk(1), LAGGING_SERVER, LEADER);

    private Recovery() {}

    static void readLogs(Trial trial) {
        Cluster cluster = trial.cluster();
        for (String name : List.of(MAJORITY_ZNODE, LEADER_ONLY_ZNODE)) {
            String path = trial.given("ledger") + "/" + name;
            trial.note(LOGGED_BY.of(name), names(SERVERS.stream().filter(server -> hasLogged(cluster, server, path))));
        }
        trial.note(ALIVE, names(SERVERS.stream().filter(server -> isAlive(cluster, server))));
    }

    private static List<String> names(Stream<NodeId> servers) {
        return servers.map(NodeId::toString).toList();
    }

    private static boolean hasLogged(Cluster cluster, NodeId server, String path) {
        return Stored.inFolder(cluster, server).changesOf(path, Zxid.of(0)).stream()
                .reduce((earlier, later) -> later)
                .filter(last -> last.kind() == TreeChange.Kind.CREATED_PERSISTENT)
                .isPresent();
    }

    private static boolean isAlive(Cluster cluster, NodeId server) {
        return !Set.of(Condition.STOPPED, Condition.DIED).contains(cluster.condition(server));
    }

    static void run(Trial trial) throws Exception {
        trial.phase(WITHOUT_LEADER);
        recover(trial, NodeId.zk(1));
        trial.phase(WITH_LEADER);
        recover(trial, LEADER);
    }

    private static void recover(Trial trial, NodeId upToDateServer) throws Exception {
        Cluster cluster = trial.cluster();
        try (AutoCloseable one = startTemporarily(cluster, upToDateServer);
                AutoCloseable other = startTemporarily(cluster, LAGGING_SERVER)) {
            Ensembles.awaitLeader(cluster);
            try (ZooKeeper client = trial.client(cluster.client(LAGGING_SERVER).toString())) {
                trial.note(
                        CHILDREN,
                        client.getChildren(trial.given("ledger"), false).stream()
                                .sorted()
                                .toList());
            }
        }
    }

    /** Closing the result kills the server and restores its files, for the next recovery and the next check. */
    private static AutoCloseable startTemporarily(Cluster cluster, NodeId server) {
        Kept files = cluster.keep(server);
        cluster.start(server);
        if (cluster.condition(server) == Condition.ISOLATED) {
            cluster.rejoin(server);
        }
        return () -> {
            if (isAlive(cluster, server)) {
                cluster.kill(server);
            }
            cluster.setBack(files);
        };
    }
}
