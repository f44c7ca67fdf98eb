package quorumbook.labs.zookeeper.reconfig;

import static java.nio.charset.StandardCharsets.UTF_8;
import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.unknownThen;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.labs.cluster.Verb;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.Actions;
import quorumbook.labs.kit.Ensembles;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Load;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Znodes;
import quorumbook.labs.observe.Members;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.observe.Role;
import quorumbook.labs.observe.ServerSight;
import quorumbook.labs.probe.EnsembleProbe;
import quorumbook.labs.probe.MembersProbe;

/** The learner replaces two of three servers, including the leader. After each step the ensemble must still tolerate one failure. */
public final class Reconfig extends Exercise {
    private static final Ensemble SERVERS = Ensemble.of(3).reconfigurable(2).stopped();
    private static final NodeId LEADER = NodeId.zk(2);
    private static final List<NodeId> TARGET_VOTERS = List.of(NodeId.zk(3), NodeId.zk(4), NodeId.zk(5));

    public Reconfig() {
        super(named("zookeeper/reconfig")
                .on(SERVERS)
                .given(draw -> draw.word("counter", "/counter-"))
                .setUp(Reconfig::setUp)
                .inspect(Reconfig::inspect));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        List<NodeId> changed = List.of(NodeId.zk(1), LEADER, NodeId.zk(4), NodeId.zk(5));
        return Optional.of(new PartialCredit()
                .shares(5, "one-failure-was-always-tolerated")
                .shares(3, "members-were-replaced")
                .shares(2, "only-the-members-run")
                .independent("only-the-members-run")
                .parts("members-were-replaced", changed, Reconfig::hasItsNewRole)
                .parts(
                        "one-failure-was-always-tolerated",
                        changed,
                        (e, server) ->
                                hasItsNewRole(e, server) && firstUnsafeStep(e).isEmpty()));
    }

    private static boolean hasItsNewRole(Evidence evidence, NodeId server) {
        return evidence.get(MembersProbe.MEMBERS).voters().contains(server) == TARGET_VOTERS.contains(server);
    }

    private static void setUp(Bench bench) throws Exception {
        Ensembles.start(bench.cluster(), LEADER, NodeId.zk(1), LEADER);
        Ensembles.start(bench.cluster(), LEADER, NodeId.zk(3));
        String path = bench.given().value("counter");
        Znodes.recreate(bench, path, "0");
        ZooKeeper client = new ZooKeeper(bench.cluster().connectString(), 10_000, event -> {});
        Load.start(
                bench,
                client,
                number -> client.setData(path, Long.toString(number).getBytes(UTF_8), -1));
    }

    private static List<Event> inspect(Bench bench) throws InterruptedException {
        MembersProbe.Settled settled = MembersProbe.await(bench.cluster());
        if (settled.observation().leader().isPresent()) {
            // Wait for a write, so that the last gap between writes has ended and is counted.
            Load.of(bench).awaitWrite(Duration.ofSeconds(5));
        }
        Instant now = bench.clock().instant();
        List<Event> seen = new ArrayList<>(Load.of(bench).totals(now));
        seen.add(MembersProbe.MEMBERS.event(now, settled.members()));
        seen.add(new Event.Observed(now, settled.observation()));
        return seen;
    }

    @Override
    public List<String> measurements(History history) {
        return Load.describe(history);
    }

    @Override
    public Optional<String> reasonToReset(History history, Optional<Observation> settled) {
        return firstUnsafeStep(Evidence.of(history))
                .map(any ->
                        "After one of your steps, the ensemble could not have survived the failure of one more voter.");
    }

    @Override
    public List<Check> checks() {
        String replaced = "members-were-replaced";
        return List.of(
                check(replaced, "zk3, zk4 and zk5 are the only members, and all vote", Reconfig::membersWereReplaced)
                        .onFailure("The ensemble does not consist of exactly the voters zk3, zk4 and zk5."),
                check("only-the-members-run", "the members run, and zk1 and zk2 are stopped", Reconfig::onlyMembersRun)
                        .onFailure("A member is not in service, or a removed server has not been stopped.")
                        .after(replaced),
                check(
                                "one-failure-was-always-tolerated",
                                "one more voter could have failed at any time",
                                Reconfig::failureWasTolerated)
                        .onFailure("At one point, the ensemble could not have survived the failure of another voter.")
                        .after(replaced));
    }

    private static Verdict membersWereReplaced(Evidence evidence) {
        Members members = evidence.get(MembersProbe.MEMBERS);
        return members.equals(new Members(TARGET_VOTERS, List.of()))
                ? pass("the voters are {0}", TARGET_VOTERS)
                : evidence.expected("the voters are {0}, and there is no other member", TARGET_VOTERS)
                        .see("zk config")
                        .at(MembersProbe.MEMBERS)
                        .actual(
                                members.observers().isEmpty()
                                        ? "the voters are {0}"
                                        : "the voters are {0}, and the observers are {1}",
                                members.voters(),
                                members.observers());
    }

    private static Verdict onlyMembersRun(Evidence evidence) {
        Event.Observed seen = evidence.last(Event.Observed.class);
        for (NodeSpec node : SERVERS.nodes()) {
            ServerSight server = require(seen.observation().of(node.id()), "{0} was not seen", node.id());
            boolean isMember = TARGET_VOTERS.contains(node.id());
            if (isMember ? server.condition() != Condition.RUNNING : server.role() != Role.DOWN) {
                return evidence.expected(
                                isMember ? "{0} runs" : "{0} is stopped, so that no client stays connected to it",
                                node.id())
                        .see("/cluster")
                        .at(seen)
                        .actual("its state is: {0}", EnsembleProbe.state(server));
            }
        }
        require(seen.observation().leader().isPresent(), "no leader was seen");
        return pass("only {0} run", TARGET_VOTERS);
    }

    private static Verdict failureWasTolerated(Evidence evidence) {
        if (!evidence.find(MembersProbe.RECONFIGURED).equals(Optional.of(evidence.get(MembersProbe.MEMBERS)))
                || evidence.actions().of(Verb.STARTED).all().isEmpty()) {
            return unknownThen("/reset", "the lab has not recorded each step of the change");
        }
        return firstUnsafeStep(evidence)
                .orElseGet(() -> pass("more than a majority of the voters ran after each step"));
    }

    /** Returns a failure for the first step after which the ensemble could not have lost another voter. Empty if there was none. */
    private static Optional<Verdict> firstUnsafeStep(Evidence evidence) {
        Members members = Members.atFirst(SERVERS);
        Set<NodeId> running = new HashSet<>(members.voters());
        for (Event event : evidence.history().events()) {
            if (event instanceof Event.Noted noted && MembersProbe.RECONFIGURED.matches(noted)) {
                members = MembersProbe.RECONFIGURED.read(noted);
            }
            Actions action = new Actions(event instanceof Event.Done done ? List.of(done) : List.of());
            action.where(done -> Actions.verb(done).takesDown()).nodes().forEach(running::remove);
            if (members.votersAmong(running) <= members.majority()) {
                return Optional.of(evidence.expected("the running voters are still a majority if one of them fails")
                        .at(event)
                        .needsReset()
                        .actual(
                                "at one point the voters were {0}: {1} of them ran, and a majority is {2}",
                                members.voters(), members.votersAmong(running), members.majority()));
            }
            running.addAll(action.where(done -> Actions.verb(done).bringsUp()).nodes());
        }
        return Optional.empty();
    }
}
