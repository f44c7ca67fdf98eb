package quorumbook.labs.zookeeper.missingserver;

import static quorumbook.labs.kit.Verdicts.pass;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.EditableSettings;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Trouble;
import quorumbook.labs.cluster.Verb;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Actions;
import quorumbook.labs.kit.Application;
import quorumbook.labs.kit.Causes;
import quorumbook.labs.kit.Drill;
import quorumbook.labs.kit.ElectionOrder;
import quorumbook.labs.kit.Ensembles;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.LastStep;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.ServerConfig;
import quorumbook.labs.kit.Verdicts;
import quorumbook.labs.observe.CurrentEpochs;
import quorumbook.labs.workload.TreeWalk;

/** A troubleshooting exercise. One of three servers exits at every start, and the other two must keep serving while it is repaired. */
public final class MissingServer extends Drill {
    private static final NodeId MISSING = NodeId.zk(3);
    private static final Duration TIMEOUT = Duration.ofSeconds(45);
    private static final List<String> ALL_VOTERS = List.of("server.1", "server.2", "server.3");
    private static final Set<Verb> RECONNECTS = Set.of(Verb.RESUMED, Verb.REJOINED);

    // The log is truncated to half a file header and not to 0 bytes, because a server deletes an empty log by itself.
    private static final Causes CAUSES = Causes.of(
                    "torn-log", bench -> bench.cluster().truncate(MISSING, logFile(bench), 8))
            .or("wrong-id", MissingServer::mistypeId)
            .or("moved-log-folder", bench -> new ServerConfig(bench, MISSING).set("dataLogDir", "{data}/txlog"));

    public MissingServer() {
        super(
                named("zookeeper/missing-server")
                        .on(Ensemble.of(3).stopped(), Capability.KILL)
                        .given(draw -> draw.word("jobs", "/jobs-"))
                        .setUp(MissingServer::startEnsemble)
                        .znode("$jobs/backup", "daily")
                        .znode("$jobs/invoices", "monthly")
                        .setUp(MissingServer::breakServer)
                        .znode("$jobs/report", "weekly")
                        .setUp(ElectionOrder::record)
                        .setUp(bench -> bench.note(
                                TreeWalk.see(bench.zooKeeper(), bench.given().value("jobs"), bench.clock())))
                        .setUp(bench -> Application.launch(bench, new Scheduler(bench)))
                        .inspect(EnsembleState::inspect),
                CAUSES);
    }

    @Override
    public void beforeAction(Bench bench) {
        ElectionOrder.record(bench);
    }

    @Override
    public EditableSettings editableSettings() {
        return EditableSettings.ZOOKEEPER;
    }

    private static void startEnsemble(Bench bench) throws InterruptedException {
        NodeId leader = NodeId.zk(2);
        Ensembles.start(bench.cluster(), leader, NodeId.zk(1), leader);
        Ensembles.start(bench.cluster(), leader, MISSING);
    }

    private static void breakServer(Bench bench) throws Exception {
        Cluster cluster = bench.cluster();
        String log = logFile(bench);
        await(() ->
                cluster.dataFile(MISSING, log).filter(bytes -> bytes.length > 8).isPresent());
        cluster.kill(MISSING);
        CAUSES.stage(bench);
        cluster.start(MISSING);
        await(() -> cluster.condition(MISSING) == Condition.DIED);
        // The exercise's own client may have been connected to the killed server, so wait until it has reconnected.
        await(() -> bench.zooKeeper().exists("/", false) != null);
    }

    private static void await(Callable<Boolean> condition) throws InterruptedException {
        if (!Eventually.holds(TIMEOUT, condition)) {
            throw new Trouble("The incident could not be set up. /reset tries again.");
        }
    }

    /** Returns the path of the current epoch's transaction log, which is named after its first zxid. */
    private static String logFile(Bench bench) {
        long epoch = Long.parseLong(CurrentEpochs.on(bench.cluster()).getOrDefault(MISSING, "1"));
        return "version-2/log." + Long.toHexString((epoch << 32) + 1);
    }

    private static void mistypeId(Bench bench) {
        ServerConfig config = new ServerConfig(bench, MISSING);
        config.set("server.30", config.get("server.3").orElseThrow());
        config.unset("server.3");
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .lastStep(LastStep::startServers, "three-servers-vote")
                .part("three-servers-vote", e -> e.get(EnsembleState.SERVING).size() == EnsembleState.SERVERS.size()));
    }

    @Override
    public List<Check> checks() {
        return List.of(
                check(
                                "three-servers-vote",
                                "all three servers serve as voters of one ensemble",
                                MissingServer::threeServersVote)
                        .onFailure("Not all three servers are serving clients.")
                        .onFailure(
                                "each server runs with the voters {0}", "A server runs with the wrong list of voters."),
                safety("znodes-survive", "the application's znodes are unchanged", MissingServer::znodesSurvive)
                        .onFailure("The application's znodes are not as it left them."),
                safety("quorum-was-kept", "two servers were in service at all times", MissingServer::quorumWasKept)
                        .onFailure("More than one server was out of service at the same time."));
    }

    private static Verdict threeServersVote(Evidence evidence) {
        for (NodeId server : EnsembleState.SERVERS) {
            if (!evidence.get(EnsembleState.SERVING).contains(server.toString())) {
                return evidence.expected("all three servers serve clients")
                        .see("/logs {0}", server)
                        .actual("{0} does not, so the ensemble cannot survive another failure", server);
            }
            List<String> voters = evidence.get(EnsembleState.VOTERS.of(server));
            if (!voters.equals(ALL_VOTERS)) {
                return evidence.expected("each server runs with the voters {0}", ALL_VOTERS)
                        .see("zk conf {0}", server)
                        .actual("{0} runs with {1}, so its majority is not two of these three servers", server, voters);
            }
        }
        return pass("all three serve, and agree on the voters");
    }

    private static Verdict znodesSurvive(Evidence evidence) {
        if (evidence.get(EnsembleState.SERVING).isEmpty()) {
            return Verdicts.skipped("a server must be serving clients first");
        }
        List<String> lost = evidence.get(EnsembleState.LOST);
        Failure failure = evidence.expected("{0} and its children are unchanged", evidence.given("jobs"))
                .see("zk ls -R {0}", evidence.given("jobs"));
        if (!lost.isEmpty()) {
            return failure.needsReset().actual("the application has lost the original {0}", lost);
        }
        // Older recordings and receipts lack this note.
        List<String> added = evidence.find(EnsembleState.ADDED).orElse(List.of());
        return added.isEmpty()
                ? pass("each znode has its data and its czxid")
                : failure.actual("you have added {0}, which the application takes for its own", added);
    }

    /** Checks that the learner never took a second server down. An election that a busy machine causes does not fail the check. */
    private static Verdict quorumWasKept(Evidence evidence) {
        Map<NodeId, Event> downSince =
                new TreeMap<>(Map.of(MISSING, evidence.tree().event()));
        for (Event.Done action : evidence.actions().all()) {
            NodeId server = Actions.node(action);
            downSince.entrySet().removeIf(down -> joinedBetween(evidence, down.getKey(), down.getValue(), action));
            if (Actions.verb(action).takesDown()) {
                downSince.put(server, action);
            } else if (RECONNECTS.contains(Actions.verb(action))) {
                downSince.remove(server);
            }
            if (downSince.size() > 1) {
                return evidence.expected("at most one server is out of service")
                        .at(action)
                        .needsReset()
                        .actual("{0} were out at the same time, so no client could read or write", downSince.keySet());
            }
        }
        return pass("you took no second server out of service");
    }

    private static boolean joinedBetween(Evidence evidence, NodeId server, Event from, Event to) {
        return evidence.events(EnsembleState.JOINED).stream()
                .anyMatch(join -> join.value().equals(server.toString())
                        && !ElectionOrder.wasBefore(evidence, server, join, from)
                        && ElectionOrder.wasBefore(evidence, server, join, to));
    }

    @Override
    public String debrief(String cause) {
        return switch (cause) {
            case "torn-log" ->
                "The transaction log of zk3 ended in the middle of its header, as it can after a full disk or a power loss. The server could not load its database. Emptying its data folder was safe because the other two had a quorum, and the leader sent it everything again. Always confirm that first, and keep a copy of the damaged files.";
            case "wrong-id" ->
                "The `zoo.cfg` of zk3 listed it as `server.30`, but its `myid` file says 3. A server reads its configuration only when it starts, so such a mistake can stay unnoticed for months. Its data was intact. To prevent it, generate the server list of all files from one source.";
            default ->
                "Somebody added `dataLogDir` on zk3, but left the old transaction logs in `dataDir`. ZooKeeper refuses to start then, because it would miss those transactions. You can remove the setting, or empty this one server and let it copy the leader's data. On a real machine, move the `log.*` files while the server is stopped.";
        };
    }
}
