package quorumbook.labs.zookeeper.epochbeatszxid;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.zookeeper.epochbeatszxid.Staging.FIRST;
import static quorumbook.labs.zookeeper.epochbeatszxid.Staging.SECOND;
import static quorumbook.labs.zookeeper.epochbeatszxid.Staging.THIRD;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Verb;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.Actions;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Deadline;
import quorumbook.labs.kit.Elections;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.observe.Role;
import quorumbook.labs.observe.Zxid;
import quorumbook.labs.probe.EnsembleProbe;
import quorumbook.labs.workload.TreeWalk;
import quorumbook.labs.workload.ZooKeeperClient;

/** Teaches that epochs decide an election first: zk3 loses to zk1 despite its higher zxid and id, and loses its extra transaction. */
public final class EpochBeatsZxid extends Exercise {
    private static final long STAGED_EPOCH = 2;
    private static final Question<Optional<NodeId>> LEADER =
            new Question<>("leader", "You start zk1 and zk3. Which one leads?", AnswerType.serverOrNone());
    private static final Question<String> DECIDING_FIELD = new Question<>(
            "decided-by",
            "What decides between them: epoch, zxid or sid?",
            AnswerType.oneOf(
                    "epoch, zxid or sid",
                    "sid",
                    Map.of("epoch", "epoch", "zxid", "zxid", "sid", "sid", "id", "sid", "myid", "sid")));
    private static final Question<Boolean> SURVIVES = new Question<>(
            "write-survives", "Does the znode that only zk3 has exist afterwards?", AnswerType.yesOrNo());

    public EpochBeatsZxid() {
        super(named("zookeeper/epoch-beats-zxid")
                .on(Ensemble.of(3).stopped().with(Staging.SETTINGS), Capability.KILL, Capability.PAUSE)
                .given(draw -> draw.word("ledger", "/ledger-"))
                .setUp(bench -> new Staging(bench.cluster(), bench.given().value("ledger")).run())
                .asks(LEADER, DECIDING_FIELD, SURVIVES)
                .inspect(EpochBeatsZxid::inspect));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(3, "first-and-third-elected", "leader-was-predicted")
                .shares(2, "reason-was-predicted", "write-was-predicted")
                .withoutShare("predicted-in-time")
                .independent("predicted-in-time")
                .onlyWith(
                        "predicted-in-time",
                        "first-and-third-elected",
                        "leader-was-predicted",
                        "reason-was-predicted",
                        "write-was-predicted")
                .predicts("leader-was-predicted", LEADER, Optional.of(FIRST))
                .predicts("reason-was-predicted", DECIDING_FIELD, "epoch")
                .predicts("write-was-predicted", SURVIVES, false));
    }

    private static List<Event> inspect(Bench bench) throws KeeperException, InterruptedException {
        List<Event> events = new ArrayList<>(EnsembleProbe.earlierLeaders(bench));
        events.addAll(EnsembleProbe.inspect(bench));
        Observation roles = new History(bench.given(), events)
                .last(Event.Observed.class)
                .orElseThrow()
                .observation();
        if (Stream.of(Role.FOLLOWER, Role.LEADER).anyMatch(role -> EnsembleProbe.hasRole(roles, THIRD, role))) {
            try (ZooKeeperClient client = ZooKeeperClient.open(
                    "lab", bench.cluster().client(THIRD).toString(), Worker.CALL_TIMEOUT, bench.journal())) {
                events.add(TreeWalk.see(client.zooKeeper(), bench.given().value("ledger"), bench.clock()));
            }
        }
        return events;
    }

    @Override
    public Optional<String> reasonToReset(History history, Optional<Observation> settled) {
        Evidence evidence = Evidence.of(history);
        List<NodeId> started = evidence.actions().of(Verb.STARTED).nodes();
        if (started.stream().limit(2).anyMatch(SECOND::equals)) {
            return Optional.of("You started zk2, and the election is to be held without it.");
        }
        return started.size() > 1
                        && deadline(evidence)
                                        .metBy(evidence, LEADER, DECIDING_FIELD, SURVIVES)
                                        .outcome()
                                == Verdict.Outcome.FAIL
                ? Optional.of("The servers voted before you had answered all three questions.")
                : Optional.empty();
    }

    @Override
    public boolean isInTime(History history, Event.Predicted answer) {
        return deadline(Evidence.of(history)).inTime().test(answer);
    }

    @Override
    public List<Check> checks() {
        String elected = "first-and-third-elected";
        String inTime = "predicted-in-time";
        return List.of(
                check(elected, "zk1 and zk3 elected a leader without zk2", EpochBeatsZxid::firstAndThirdElected)
                        .onFailure("zk1 and zk3 have not held their election as the task describes.")
                        .onFailure(
                                "no server was started",
                                "Start zk1 and zk3 next, once you have answered the three questions.")
                        .onFailure("zk3 serves clients, so that its tree can be read", "zk3 is not serving clients."),
                check(
                                inTime,
                                "your answers were locked in before the election",
                                e -> deadline(e).metBy(e, LEADER, DECIDING_FIELD, SURVIVES))
                        .after(elected),
                check(
                                "leader-was-predicted",
                                "you predicted the leader",
                                e -> LEADER.answer(e, deadline(e))
                                        .compare(
                                                Optional.of(winner(e).server()),
                                                "{0} won; a vote is compared by epoch first",
                                                winner(e).server()))
                        .after(inTime),
                check("reason-was-predicted", "you predicted what decides", EpochBeatsZxid::reasonWasPredicted)
                        .after(inTime),
                check(
                                "write-was-predicted",
                                "you predicted what happens to the last write",
                                EpochBeatsZxid::writeWasPredicted)
                        .after(inTime));
    }

    /** Predictions are due before the second server is started, because two of three servers are a majority and elect a leader. */
    private static Deadline deadline(Evidence evidence) {
        return Deadline.within(
                evidence.actions().of(Verb.STARTED).all().stream()
                        .skip(1)
                        .findFirst()
                        .map(evidence::before)
                        .orElse(evidence),
                "the second server was started");
    }

    private static Event.Led winner(Evidence evidence) {
        return require(
                new Elections(evidence)
                        .leaders().stream()
                                .filter(led -> led.epoch() > STAGED_EPOCH)
                                .findFirst(),
                "no server log shows a new leader yet");
    }

    private static Verdict firstAndThirdElected(Evidence evidence) {
        Actions actions = evidence.actions();
        Actions firstTwo = new Actions(actions.all().stream().limit(2).toList());
        Failure failure = evidence.expected("you start zk1 and zk3, and wait for their election")
                .see("/cluster");
        if (!Set.copyOf(firstTwo.of(Verb.STARTED).nodes()).equals(Set.of(FIRST, THIRD))) {
            boolean isHalfDone = actions.all().size() == 1
                    && !Collections.disjoint(actions.of(Verb.STARTED).nodes(), Set.of(FIRST, THIRD));
            return actions.all().isEmpty()
                    ? failure.actual("no server was started")
                    : failure.needsResetIf(!isHalfDone).actual("{0}", actions.descriptions());
        }
        Observation now = new Elections(evidence).requireSettled();
        if (Stream.of(Role.FOLLOWER, Role.LEADER).noneMatch(role -> EnsembleProbe.hasRole(now, THIRD, role))) {
            return evidence.expected("zk3 serves clients, so that its tree can be read")
                    .see("/cluster")
                    .at(Event.Observed.class)
                    .actual("{0}", actions.descriptions());
        }
        Event.Led winner = winner(evidence);
        return winner.server().equals(SECOND)
                ? failure.at(winner).needsReset().actual("zk2 was started too, and won")
                : pass("{0} leads in epoch {1}", winner.server(), winner.epoch());
    }

    private static Verdict reasonWasPredicted(Evidence evidence) {
        require(
                winner(evidence).server().equals(FIRST),
                "zk3 won, so the servers did not have the data that the lesson shows");
        return DECIDING_FIELD
                .answer(evidence, deadline(evidence))
                .compare(
                        "epoch",
                        "zk3 has the higher zxid and the higher sid, but zk1 won: it has epoch 2, and zk3 has epoch 1");
    }

    /** Judges the prediction of whether zk3's last znode survives. A znode that the learner recreated in a later epoch does not count. */
    private static Verdict writeWasPredicted(Evidence evidence) {
        String path = evidence.given("ledger") + "/last";
        boolean survived = evidence.tree()
                .find(path)
                .map(znode -> Zxid.of(znode.czxid()).epoch())
                .equals(Optional.of(1));
        return SURVIVES.answer(evidence, deadline(evidence))
                .compare(
                        survived,
                        "zk3 {0} {1}: a follower takes over the history of its leader",
                        survived ? "still has" : "no longer has",
                        path);
    }
}
