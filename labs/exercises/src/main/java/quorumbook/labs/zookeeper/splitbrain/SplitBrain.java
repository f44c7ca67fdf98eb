package quorumbook.labs.zookeeper.splitbrain;

import static quorumbook.labs.kit.Verdicts.pass;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.EditableSettings;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.config.ConfigFile;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.Ensembles;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.Load;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.ServerConfig;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.observe.ClusterWatch;
import quorumbook.labs.observe.Members;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.observe.Role;
import quorumbook.labs.probe.EnsembleProbe;
import quorumbook.labs.workload.Counter;
import quorumbook.labs.workload.ZooKeeperClient;

/**
 * The learner grows an ensemble from three servers to five by editing their configuration files. The checks judge the server lists after
 * each step, so an unsafe step fails even if no network failure occurred at that moment.
 */
public final class SplitBrain extends Exercise {
    private static final NodeId LEADER = NodeId.zk(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(45);

    public SplitBrain() {
        super(named("zookeeper/split-brain")
                .on(Ensemble.of(5).stopped(), Capability.ISOLATE_ZOOKEEPER)
                .given(draw -> draw.word("counter", "/counter-"))
                .setUp(SplitBrain::setUp)
                .inspect(SplitBrain::inspect));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        Judge addedServer = PartialCredit.actedOn(List.of(NodeId.zk(1), LEADER, NodeId.zk(3), NodeId.zk(4)));
        return Optional.of(new PartialCredit()
                .shares(3, "five-servers-vote")
                .harmless(3, "never-two-quorums")
                .shares(2, "no-write-was-lost", "one-down-at-a-time")
                .ifSkipped("no-write-was-lost", addedServer.and(GrowthChecks::nothingWasLost))
                .onlyAfter("never-two-quorums", addedServer::passes, "you have not added a server to the ensemble")
                .onlyAfter(
                        "no-write-was-lost",
                        e -> GrowthChecks.firstSplit(e).isEmpty(),
                        "a network failure at the wrong moment would have lost writes")
                .parts(
                        "five-servers-vote",
                        ServerLists.ALL_SERVERS,
                        (e, server) -> addedServer.passes(e)
                                && ServerLists.after(e).of(server).equals(ServerLists.ALL_SERVERS)));
    }

    private static void setUp(Bench bench) throws Exception {
        Cluster cluster = bench.cluster();
        List<NodeId> originalServers = List.of(NodeId.zk(1), LEADER, NodeId.zk(3));
        for (NodeId server : originalServers) {
            Stream.of("server.4", "server.5").forEach(new ServerConfig(bench, server)::unset);
        }
        // The same leader in every attempt, because a submission names its servers.
        Stream.of(NodeId.zk(1), LEADER).forEach(cluster::start);
        settle(bench);
        Ensembles.start(cluster, LEADER, NodeId.zk(3));
        String path = bench.given().value("counter");
        try (ZooKeeperClient client = open(bench, LEADER)) {
            client.zooKeeper().create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        Counter counter = new Counter(
                originalServers.stream()
                        .map(server -> cluster.client(server).toString())
                        .collect(Collectors.joining(",")),
                path);
        bench.runInBackground(counter);
        Load.start(bench, counter, counter::write);
    }

    @Override
    public EditableSettings editableSettings() {
        return EditableSettings.NONE.with("server.N", "\\{(zk[1-5])}(:participant)?(;\\{\\1\\.client})?");
    }

    /** Records the server's member list before it starts. Rejects a mistyped server.N setting, which would falsify the list of voters. */
    @Override
    public void supply(Bench bench, NodeId server) {
        ServerConfig config = new ServerConfig(bench, server);
        String ownKey = "server." + server.number();
        if (!config.get(ownKey).orElse("").contains(";")) {
            throw new ClusterException(Message.of(
                    "{0} needs its own line with its client address: {1}",
                    server, "/config " + server + " " + ownKey + "={" + server + "};{" + server + ".client}"));
        }
        List<String> listed = new ArrayList<>();
        for (String key : new TreeSet<>(
                new ConfigFile(bench.cluster().configuration(server)).settings().keySet())) {
            if (key.startsWith("server.")) {
                String peer = key.replace("server.", "zk");
                if (!config.get(key).orElseThrow().startsWith("{" + peer + "}")) {
                    throw new ClusterException(Message.of(
                            "In the file of {0}, {1} has the address of another server. Correct it with /config.",
                            server, key));
                }
                listed.add(peer);
            }
        }
        bench.journal().note(at -> ServerLists.LIST_IN_CONFIG_FILE.of(server).event(at, listed));
    }

    @Override
    public boolean hasSettled(Bench bench, Members members, Observation seen) {
        return ServerLists.after(Evidence.of(bench.history())).haveSettled(seen);
    }

    private static Eventually.Sight<Observation> settle(Bench bench) throws InterruptedException {
        try (ClusterWatch watch = ClusterWatch.over(bench.cluster())) {
            return Eventually.look(
                    TIMEOUT, watch::latest, ServerLists.after(Evidence.of(bench.history()))::haveSettled);
        }
    }

    private static List<Event> inspect(Bench bench) throws KeeperException, InterruptedException {
        Eventually.Sight<Observation> settled = settle(bench);
        Counter counter = bench.background(Counter.class);
        long lost = 0;
        for (String server : ServerLists.withRole(settled.value(), Role.LEADER, Role.FOLLOWER)) {
            try (ZooKeeperClient client = open(bench, NodeId.parse(server).orElseThrow())) {
                lost = Math.max(lost, counter.lostWrites(client.zooKeeper()));
            }
        }
        Instant now = bench.clock().instant();
        List<Event> seen = new ArrayList<>(Load.of(bench).totals(now));
        seen.add(new Event.Observed(now, settled.value()));
        seen.add(EnsembleProbe.SETTLED.event(now, settled.satisfied()));
        seen.add(GrowthChecks.LOST_WRITES.event(now, lost));
        return seen;
    }

    private static ZooKeeperClient open(Bench bench, NodeId server) throws InterruptedException {
        return ZooKeeperClient.open(
                "lab", bench.cluster().client(server).toString(), Worker.CALL_TIMEOUT, bench.journal());
    }

    @Override
    public Optional<String> reasonToReset(History history, Optional<Observation> settled) {
        Evidence evidence = Evidence.of(history);
        return GrowthChecks.firstSplit(evidence)
                .map(any -> "After one of your steps, two separate groups of servers could each have a leader.")
                .or(() -> GrowthChecks.firstOutage(evidence).map(any -> "Two servers were down at once."));
    }

    @Override
    public List<Check> checks() {
        Check grown = check(
                        "five-servers-vote", "all five servers serve, and each lists all five", GrowthChecks::hasGrown)
                .onFailure("Not all five servers are in service.")
                .onFailure("{0} runs with a list of all five servers", "A server runs with the wrong list of servers.");
        Check noWriteLost = check("no-write-was-lost", "no confirmed write was lost", GrowthChecks::nothingWasLost)
                .onFailure("Confirmed writes were lost.")
                .after(grown);
        return List.of(
                safety("never-two-quorums", "two separate quorums were never possible", GrowthChecks::neverSplit)
                        .onFailure("At one point, two separate quorums were possible."),
                grown,
                noWriteLost,
                check(
                                "one-down-at-a-time",
                                "at most one of zk1, zk2 and zk3 was down at a time",
                                e -> GrowthChecks.firstOutage(e)
                                        .orElseGet(() -> pass("two of them ran after each step")))
                        .onFailure("More than one of zk1, zk2 and zk3 was out of service at the same time.")
                        .after(noWriteLost));
    }
}
