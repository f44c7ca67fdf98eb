package quorumbook.labs.zookeeper.missingserver;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.Bench;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.Endpoint;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Trouble;
import quorumbook.labs.cluster.config.ConfigFile;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.history.Znode;
import quorumbook.labs.kit.ServerConfig;
import quorumbook.labs.observe.ElectionLog;
import quorumbook.labs.observe.FourLetterWords;
import quorumbook.labs.workload.TreeWalk;

/** Reads the state of the ensemble after the learner's repair: which servers serve, their voters and join times, and the job znodes. */
final class EnsembleState {
    static final List<NodeId> SERVERS = List.of(NodeId.zk(1), NodeId.zk(2), NodeId.zk(3));
    static final Note<List<String>> SERVING = Note.words("servers in service", " ");

    /**
     * The voters that a server knows. Recorded only for a server in service, so that the timeline does not reveal the missing server's
     * configuration.
     */
    static final Note<List<String>> VOTERS = Note.words("voters known to ", " ");

    static final Note<String> JOINED = Note.text("joined the quorum");
    static final Note<List<String>> LOST = Note.words("znodes lost or changed", " ");
    static final Note<List<String>> ADDED = Note.words("znodes added", " ");

    private static final Duration START_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(5);

    private EnsembleState() {}

    static List<Event> inspect(Bench bench) throws Exception {
        Map<NodeId, List<String>> voters = awaitServers(bench);
        Instant now = bench.clock().instant();
        List<Event> events = new ArrayList<>(joinEvents(bench));
        events.add(SERVING.event(
                now, voters.keySet().stream().map(NodeId::toString).toList()));
        voters.forEach((server, ids) -> events.add(VOTERS.of(server).event(now, ids)));
        if (!voters.isEmpty()) {
            events.addAll(compareZnodes(bench, voters.keySet()));
        }
        return events;
    }

    /** Waits until each server either serves or has exited. */
    private static Map<NodeId, List<String>> awaitServers(Bench bench) throws InterruptedException {
        Cluster cluster = bench.cluster();
        var result = Eventually.look(
                START_TIMEOUT,
                Duration.ofMillis(200),
                () -> voters(cluster),
                voters -> running(cluster).size() < 2 || voters.keySet().containsAll(running(cluster)));
        if (!result.satisfied() && running(cluster).stream().allMatch(server -> listsAllServers(bench, server))) {
            throw new Trouble("The running servers have not formed a quorum yet.");
        }
        return result.value();
    }

    private static List<NodeId> running(Cluster cluster) {
        return SERVERS.stream()
                .filter(server -> cluster.condition(server) == Condition.RUNNING)
                .toList();
    }

    private static boolean listsAllServers(Bench bench, NodeId server) {
        ServerConfig config = new ServerConfig(bench, server);
        return voters(bench.cluster().configuration(server)).size() == SERVERS.size()
                && SERVERS.stream()
                        .allMatch(peer -> config.get("server." + peer.number())
                                .filter(line ->
                                        line.startsWith("{" + peer + "}") && line.endsWith("{" + peer + ".client}"))
                                .isPresent());
    }

    /** The voters that each running server reports. A server answers {@code conf} with its configuration only while it serves. */
    private static Map<NodeId, List<String>> voters(Cluster cluster) {
        Map<NodeId, Endpoint> addresses =
                running(cluster).stream().collect(Collectors.toMap(server -> server, cluster::client));
        Map<NodeId, List<String>> voters = new TreeMap<>();
        FourLetterWords.ask("conf", addresses, REPLY_TIMEOUT)
                .forEach((server, answer) -> voters.put(server, voters(answer)));
        voters.values().removeIf(List::isEmpty);
        return voters;
    }

    private static List<String> voters(String configuration) {
        return new ConfigFile(configuration)
                .settings().entrySet().stream()
                        .filter(line -> line.getKey().startsWith("server.")
                                && !line.getValue().contains(":observer"))
                        .map(Map.Entry::getKey)
                        .sorted()
                        .toList();
    }

    private static List<Event> joinEvents(Bench bench) {
        List<Event> events = new ArrayList<>();
        for (NodeId server : SERVERS) {
            List<String> lines = bench.cluster().serverLog(server);
            for (ElectionLog log : ElectionLog.ofEach(server.number(), lines, Instant.now())) {
                log.joinings().forEach(join -> events.add(JOINED.event(join.at(), server.toString())));
                log.reigns().forEach(term -> events.add(JOINED.event(term.at(), server.toString())));
            }
        }
        return events;
    }

    /** Compares each server's znodes with the original tree. A repair of a server's files can make its data differ from the leader's. */
    private static List<Event> compareZnodes(Bench bench, Set<NodeId> servers) throws Exception {
        Event.TreeSeen before = bench.history().last(Event.TreeSeen.class).orElseThrow();
        Set<String> lost = new TreeSet<>();
        Set<String> added = new TreeSet<>();
        for (NodeId server : servers) {
            try {
                List<Znode> now = znodes(bench, server, before.root());
                before.znodes().stream()
                        .filter(old -> now.stream().noneMatch(znode -> isUnchanged(old, znode)))
                        .forEach(old -> lost.add(old.path()));
                now.forEach(znode -> added.add(znode.path()));
            } catch (KeeperException.NoAuthException e) {
                lost.add(e.getPath());
            }
        }
        before.znodes().forEach(old -> added.remove(old.path()));
        Instant now = bench.clock().instant();
        return List.of(LOST.event(now, List.copyOf(lost)), ADDED.event(now, List.copyOf(added)));
    }

    /** The {@code mzxid} also shows a value that was changed, and then changed back. */
    private static boolean isUnchanged(Znode old, Znode now) {
        return now.czxid() == old.czxid()
                && now.mzxid() == old.mzxid()
                && now.aclVersion() == old.aclVersion()
                && now.data().equals(old.data());
    }

    /** Uses a new client, because servers whose data was wiped refuse a client that has seen a later zxid. */
    private static List<Znode> znodes(Bench bench, NodeId server, String root) throws Exception {
        ZooKeeper client = new ZooKeeper(bench.cluster().client(server).toString(), 10_000, event -> {});
        try {
            return TreeWalk.see(client, root, bench.clock()).znodes();
        } finally {
            client.close();
        }
    }
}
