package quorumbook.labs.zookeeper.rollingrestart;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.unknownThen;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Verb;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Actions;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Deadline;
import quorumbook.labs.kit.ElectionOrder;
import quorumbook.labs.kit.Elections;
import quorumbook.labs.kit.Ensembles;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.Load;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Prediction;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Znodes;
import quorumbook.labs.observe.CurrentEpochs;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.probe.EnsembleProbe;
import quorumbook.labs.workload.Counter;

/** The learner restarts three servers, one at a time and the leader last, while a client writes. */
public final class RollingRestart extends Exercise {
    /** Fixed for every attempt, because a submission names its servers. Not zk3, so that restarting in numeric order is wrong. */
    private static final NodeId LEADER = NodeId.zk(2);

    private static final List<NodeId> SERVERS = List.of(NodeId.zk(1), LEADER, NodeId.zk(3));
    private static final Question<Optional<NodeId>> WHO_LEADS =
            new Question<>("leader", "Which server is the leader now?", AnswerType.serverOrNone());
    private static final Note<Long> FIRST_EPOCH = Note.number("first epoch");

    public RollingRestart() {
        super(named("zookeeper/rolling-restart")
                .on(Ensemble.of(3).stopped())
                .given(draw -> draw.word("counter", "/counter-"))
                .setUp(RollingRestart::setUp)
                .asks(WHO_LEADS)
                .inspect(RollingRestart::inspect));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        Judge actedOnAll = PartialCredit.actedOn(SERVERS);
        Judge actedOnSeveralInTurn = PartialCredit.when(RollingRestart::actedOnSeveralInTurn);
        return Optional.of(new PartialCredit()
                .shares(3, "majority-was-kept")
                .shares(2, "each-server-was-restarted", "one-down-at-a-time", "leader-went-last")
                .ifSkipped("one-down-at-a-time", actedOnAll.and(RollingRestart::oneDownAtATime))
                .ifSkipped("leader-went-last", actedOnAll.and(RollingRestart::leaderWentLast))
                .parts("each-server-was-restarted", SERVERS, RollingRestart::wasRestartedOnce)
                .ifSkipped("one-down-at-a-time", actedOnSeveralInTurn.and(RollingRestart::oneDownAtATime))
                .ifSkipped(
                        "majority-was-kept",
                        actedOnSeveralInTurn
                                .and(PartialCredit.when(RollingRestart::actedOnFollowersFirst))
                                .and(RollingRestart::majorityWasKept)));
    }

    private static boolean wasRestartedOnce(Evidence evidence, NodeId server) {
        List<Verb> verbs =
                evidence.actions().on(server).all().stream().map(Actions::verb).toList();
        return verbs.equals(List.of(Verb.RESTARTED)) || verbs.equals(List.of(Verb.STOPPED, Verb.STARTED));
    }

    /** Whether the learner acted on more than one server, and each time brought the previous one back up before moving on. */
    private static boolean actedOnSeveralInTurn(Evidence evidence) {
        Actions actions = evidence.actions();
        List<Integer> changes = IntStream.range(1, actions.all().size())
                .filter(at -> !actions.nodes().get(at).equals(actions.nodes().get(at - 1)))
                .boxed()
                .toList();
        return !changes.isEmpty()
                && changes.stream()
                        .allMatch(at -> Actions.verb(actions.all().get(at - 1)).bringsUp());
    }

    private static boolean actedOnFollowersFirst(Evidence evidence) {
        return evidence.actions().nodes().stream().distinct().limit(2).noneMatch(LEADER::equals);
    }

    private static void setUp(Bench bench) throws Exception {
        Ensembles.start(bench.cluster(), LEADER, NodeId.zk(1), LEADER);
        Ensembles.start(bench.cluster(), LEADER, NodeId.zk(3));
        long epoch = Long.parseLong(CurrentEpochs.on(bench.cluster()).getOrDefault(LEADER, "0"));
        bench.journal().note(at -> FIRST_EPOCH.event(at, epoch));
        String path = bench.given().value("counter");
        Znodes.recreate(bench, path, "0");
        Counter counter = new Counter(bench.cluster().connectString(), path);
        Load.start(bench, counter, counter::write);
    }

    @Override
    public void beforeAction(Bench bench) {
        ElectionOrder.record(bench);
    }

    @Override
    public Map<String, String> situation(Bench bench, String question) throws InterruptedException {
        return EnsembleProbe.situation(bench);
    }

    private static List<Event> inspect(Bench bench) throws InterruptedException {
        List<Event> seen = new ArrayList<>(EnsembleProbe.earlierLeaders(bench));
        seen.addAll(EnsembleProbe.inspect(bench));
        if (SERVERS.stream().allMatch(server -> bench.cluster().condition(server) == Condition.RUNNING)) {
            // Wait for a write, so that the gap between writes that the last election caused has ended and is counted.
            Load.of(bench).awaitWrite(Duration.ofSeconds(5));
        }
        seen.addAll(Load.of(bench).totals(bench.clock().instant()));
        return seen;
    }

    @Override
    public List<String> measurements(History history) {
        return Load.describe(history);
    }

    @Override
    public Optional<String> reasonToReset(History history, Optional<Observation> settled) {
        Evidence evidence = Evidence.of(history);
        List<NodeId> touched = evidence.actions().nodes();
        if (!touched.isEmpty() && history.prediction(WHO_LEADS.id()).isEmpty()) {
            return Optional.of("You changed a server before you named the leader.");
        }
        if (evidence.actions().first().map(Actions::node).equals(Optional.of(LEADER))) {
            return Optional.of("You took the leader first.");
        }
        return oneDownAtATime(evidence).outcome() == Verdict.Outcome.FAIL
                ? Optional.of("Two servers were down at once.")
                : Optional.empty();
    }

    @Override
    public boolean isInTime(History history, Event.Predicted answer) {
        return deadline(Evidence.of(history)).inTime().test(answer);
    }

    @Override
    public List<Check> checks() {
        String restartedId = "each-server-was-restarted";
        String oneAtATimeId = "one-down-at-a-time";
        String leaderLastId = "leader-went-last";
        return List.of(
                check(
                        "leader-was-named",
                        "you named the leader before the first restart",
                        RollingRestart::leaderWasNamed),
                check(
                                restartedId,
                                "each server was stopped cleanly and started again, once",
                                RollingRestart::eachWasRestarted)
                        .onFailure("A server was not restarted cleanly exactly once.")
                        .onFailure("{0} was not restarted", "{0} has not been restarted yet."),
                check(oneAtATimeId, "you stopped one server at a time", RollingRestart::oneDownAtATime)
                        .onFailure("More than one server was out of service at the same time.")
                        .after(restartedId),
                check(leaderLastId, "the leader was restarted last", RollingRestart::leaderWentLast)
                        .onFailure("The leader was not restarted last.")
                        .after(oneAtATimeId),
                check(
                                "majority-was-kept",
                                "each follower was back before the next server stopped",
                                RollingRestart::majorityWasKept)
                        .onFailure("You stopped a server before the previous one was back in service.")
                        .after(leaderLastId));
    }

    private static Deadline deadline(Evidence evidence) {
        return Deadline.within(evidence.actions().first().map(evidence::before).orElse(evidence), "the first restart");
    }

    private static Verdict leaderWasNamed(Evidence evidence) {
        Deadline deadline = deadline(evidence);
        Verdict inTime = deadline.metBy(evidence, WHO_LEADS);
        if (inTime.outcome() != Verdict.Outcome.PASS) {
            return inTime;
        }
        Prediction<Optional<NodeId>> named = WHO_LEADS.answer(evidence, deadline);
        return EnsembleProbe.STATE.of(LEADER).in(named.event()).equals(Optional.of("leader"))
                ? named.compare(Optional.of(LEADER), "{0} was the leader; zkServer.sh status shows it", LEADER)
                : unknownThen("/reset", "the servers had elected another leader by themselves");
    }

    private static Verdict eachWasRestarted(Evidence evidence) {
        for (NodeId server : SERVERS) {
            Actions actions = evidence.actions().on(server);
            if (!wasRestartedOnce(evidence, server)) {
                Failure failure = evidence.expected("{0} is restarted, or stopped and started, once", server);
                boolean isOnlyStopped =
                        actions.all().equals(actions.of(Verb.STOPPED).all());
                return actions.all().isEmpty()
                        ? failure.see("zkServer.sh status").actual("{0} was not restarted", server)
                        : failure.at(actions.last().orElseThrow())
                                .needsResetIf(!isOnlyStopped)
                                .actual("{0}", actions.descriptions());
            }
        }
        return pass("{0}", evidence.actions().descriptions());
    }

    private static Verdict oneDownAtATime(Evidence evidence) {
        List<Event.Done> actions = evidence.actions().all();
        for (int each = 1; each < actions.size(); each++) {
            Event.Done previous = actions.get(each - 1);
            if (Actions.verb(previous) == Verb.STOPPED && Actions.verb(actions.get(each)) != Verb.STARTED) {
                return evidence.expected("2 of 3 servers run at all times")
                        .at(previous, actions.get(each))
                        .needsReset()
                        .actual(
                                "{0} went down while {1} was stopped, so there was no majority",
                                Actions.node(actions.get(each)), Actions.node(previous));
            }
        }
        return pass("no two servers were stopped at once");
    }

    private static Verdict leaderWentLast(Evidence evidence) {
        List<NodeId> order = evidence.actions().nodes().stream().distinct().toList();
        Elections elections = new Elections(evidence);
        Event.Done firstLeaderAction = evidence.actions().on(LEADER).first().orElseThrow();
        Event.Done firstAction = evidence.actions().first().orElseThrow();
        if (elections.leaders().stream()
                .filter(leadership -> ElectionOrder.wasBefore(evidence, leadership.server(), leadership, firstAction))
                .anyMatch(leadership -> !leadership.server().equals(LEADER))) {
            return unknownThen(
                    "/reset", "the servers had elected another leader by themselves: {0}", elections.describeLeaders());
        }
        return order.indexOf(LEADER) == order.size() - 1
                ? pass("in the order {0}", order)
                : evidence.expected("the leader, {0}, is restarted after both followers", LEADER)
                        .at(firstLeaderAction)
                        .needsReset()
                        .actual("the order was {0}, which can force a second election", order);
    }

    /** A follower that rejoined in the first epoch was back in time, because the first leader still had its majority then. */
    private static Verdict majorityWasKept(Evidence evidence) {
        Elections elections = new Elections(evidence);
        elections.requireSettled();
        List<NodeId> order = evidence.actions().nodes().stream().distinct().toList();
        for (int each = 1; each < order.size(); each++) {
            NodeId follower = order.get(each - 1);
            Note<Long> joined = EnsembleProbe.JOINED.of(follower);
            if (evidence.events(joined).stream().map(joined::read).noneMatch(evidence.get(FIRST_EPOCH)::equals)) {
                Event.Done next = evidence.actions().on(order.get(each)).first().orElseThrow();
                List<Event> rejoins = Stream.<Event>concat(
                                evidence.events(joined).stream(),
                                elections.leaders().stream()
                                        .filter(leadership ->
                                                leadership.server().equals(follower)))
                        .toList();
                require(!rejoins.isEmpty(), "the log of {0} does not say when it was back", follower);
                return rejoins.stream().noneMatch(rejoin -> ElectionOrder.wasBefore(evidence, follower, rejoin, next))
                        ? evidence.expected("{0} is a follower again before {1} stops", follower, order.get(each))
                                .at(next)
                                .needsReset()
                                .actual("{0} was still starting, so only one server of three was in service", follower)
                        : unknownThen(
                                "/reset", "the servers elected again by themselves: {0}", elections.describeLeaders());
            }
        }
        return pass("both followers rejoined {0} before it was restarted", LEADER);
    }
}
