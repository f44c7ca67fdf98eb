package quorumbook.labs.zookeeper.laterelection;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.zookeeper.KeeperException;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Elections;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.observe.CurrentEpochs;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.observe.Role;
import quorumbook.labs.observe.SessionEnd;
import quorumbook.labs.observe.Stored;
import quorumbook.labs.observe.Zxid;
import quorumbook.labs.probe.EnsembleProbe;
import quorumbook.labs.workload.TreeWalk;
import quorumbook.labs.workload.ZooKeeperClient;

/**
 * Teaches an election after the leader, zk3, fails: three of five servers have the last transaction, and two have missed it. A server's
 * epoch and last zxid are read from its vote if it took part in the election, and from its disk if it did not.
 */
public final class LaterElection extends Exercise {
    static final NodeId THIRD = NodeId.zk(3);
    static final NodeId FOURTH = NodeId.zk(4);

    private static final AnswerType<Decider> DECIDER = AnswerType.oneOf(
            "epoch, zxid or sid",
            "epoch",
            Map.of(
                    "epoch",
                    Decider.EPOCH,
                    "zxid",
                    Decider.ZXID,
                    "sid",
                    Decider.SID,
                    "myid",
                    Decider.SID,
                    "id",
                    Decider.SID));
    static final Question<Optional<NodeId>> NEXT_LEADER = new Question<>(
            "next-leader", "zk3 and zk5 are down. Who leads zk1, zk2 and zk4?", AnswerType.serverOrNone());
    static final Question<Decider> TWO_OR_FOUR =
            new Question<>("between-2-and-4", "What decides between zk2 and zk4: epoch, zxid or sid?", DECIDER);
    static final Question<Decider> ONE_OR_TWO =
            new Question<>("between-1-and-2", "What decides between zk1 and zk2: epoch, zxid or sid?", DECIDER);

    /**
     * Stored with a prediction: the highest epoch on any disk when the learner answered. Absent if {@link #thirdLeadsAlone} was true then.
     */
    static final Note<Long> LATEST_EPOCH = Note.number("latest epoch");

    static final Note<Zxid> LAST_ZXID = Note.zxid("last zxid on the disk of ");
    static final Note<Zxid> LAST_EXPIRY = Note.zxid("last expiry on the disk of zk3");

    /** The zxid and the value of the last write to the exercise's znode (the given value "ledger") on the disk of zk3. */
    static final Note<String> LAST_WRITE = Note.text("last write of the ledger on the disk of zk3");

    /** The fields by which votes are compared, in the order of FastLeaderElection.totalOrderPredicate. */
    enum Decider {
        EPOCH,
        ZXID,
        SID
    }

    public LaterElection() {
        super(named("zookeeper/later-election")
                .on(Ensemble.of(5).stopped())
                .given(draw -> draw.word("ledger", "/ledger-").word("news", "news-"))
                .asks(NEXT_LEADER, TWO_OR_FOUR, ONE_OR_TWO)
                .inspect(LaterElection::inspect));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(5, "you-foretold-the-leader", "you-know-why-not-the-fourth")
                .shares(3, "two-missed-one-transaction")
                .shares(2, "second-server-leads", "you-know-why-not-the-first")
                .withoutShare("answers-were-sealed-in-time")
                .independent(
                        "two-missed-one-transaction",
                        "third-and-fifth-are-down",
                        "second-server-leads",
                        "you-foretold-the-leader",
                        "you-know-why-not-the-fourth",
                        "you-know-why-not-the-first")
                .onlyWith("third-and-fifth-are-down", "two-missed-one-transaction", "second-server-leads")
                .predicts("you-foretold-the-leader", NEXT_LEADER, Optional.of(NodeId.zk(2)))
                .predicts("you-know-why-not-the-fourth", TWO_OR_FOUR, Decider.ZXID)
                .predicts("you-know-why-not-the-first", ONE_OR_TWO, Decider.SID));
    }

    @Override
    public Map<String, String> situation(Bench bench, String question) throws InterruptedException {
        Map<String, String> situation = EnsembleProbe.situation(bench);
        if (!thirdLeadsAlone(situation)) {
            LATEST_EPOCH.put(
                    situation,
                    CurrentEpochs.on(bench.cluster()).values().stream()
                            .mapToLong(Long::parseLong)
                            .max()
                            .orElse(0));
        }
        return situation;
    }

    /**
     * Whether the roles are stable, zk3 is the leader, and every other server follows or is down. The role of zk3 alone is not enough:
     * after a pause, a former leader briefly reports that it still leads, while its successor may be paused or isolated.
     */
    static boolean thirdLeadsAlone(Map<String, String> situation) {
        Event.Predicted prediction = new Event.Predicted(Instant.EPOCH, "", "", situation);
        return EnsembleProbe.SETTLED.in(prediction).orElse(false)
                && IntStream.rangeClosed(1, 5)
                        .mapToObj(NodeId::zk)
                        .allMatch(server -> EnsembleProbe.STATE
                                .of(server)
                                .in(prediction)
                                .orElse("")
                                .matches(server.equals(THIRD) ? "leader" : "follower|down"));
    }

    private static List<Event> inspect(Bench bench) throws KeeperException, InterruptedException {
        List<Event> now = EnsembleProbe.inspect(bench);
        List<Event> observed = new ArrayList<>(EnsembleProbe.earlierLeaders(bench));
        observed.addAll(now);
        Instant at = bench.clock().instant();
        Stored storedOnThird = Stored.on(bench.cluster(), THIRD);
        for (NodeSpec server : bench.cluster().spec().nodes()) {
            if (bench.cluster().condition(server.id()) != Condition.RUNNING) {
                Stored stored = server.id().equals(THIRD) ? storedOnThird : Stored.on(bench.cluster(), server.id());
                stored.lastZxid()
                        .ifPresent(
                                zxid -> observed.add(LAST_ZXID.of(server.id()).event(at, zxid)));
            }
        }
        storedOnThird.sessionEnds().stream()
                .filter(SessionEnd::expired)
                .forEach(end -> observed.add(LAST_EXPIRY.event(at, end.zxid())));
        Observation roles = new History(bench.given(), now)
                .last(Event.Observed.class)
                .orElseThrow()
                .observation();
        if (EnsembleProbe.hasRole(roles, FOURTH, Role.FOLLOWER) || EnsembleProbe.hasRole(roles, FOURTH, Role.LEADER)) {
            String znodePath = bench.given().value("ledger");
            storedOnThird.valuesOf(znodePath, Zxid.of(0)).stream()
                    .reduce((earlier, later) -> later)
                    .ifPresent(write -> observed.add(LAST_WRITE.event(at, write.zxid() + " " + write.value())));
            try (ZooKeeperClient client = ZooKeeperClient.open(
                    "lab", bench.cluster().client(FOURTH).toString(), Worker.CALL_TIMEOUT, bench.journal())) {
                observed.add(TreeWalk.see(client.zooKeeper(), znodePath, bench.clock()));
            }
        }
        return observed;
    }

    @Override
    public Optional<String> reasonToReset(History history, Optional<Observation> settled) {
        return settled.flatMap(observed -> ResetReason.of(Evidence.of(history), observed));
    }

    @Override
    public boolean isInTime(History history, Event.Predicted answer) {
        return new Steps(Evidence.of(history)).deadline().inTime().test(answer);
    }

    @Override
    public List<Check> checks() {
        String ledCheckId = "third-server-led-before";
        String behindCheckId = "two-missed-one-transaction";
        String leadsCheckId = "second-server-leads";
        return List.of(
                checkToleratingExtraElections(ledCheckId, "zk3 led before it failed", ElectionChecks::thirdLedBefore)
                        .onFailure("The sequence of leaders so far differs from the task.")
                        .onFailure("nobody has led yet", "No server has been the leader yet."),
                checkToleratingExtraElections(
                                behindCheckId,
                                "zk4 and zk5 missed one transaction, zk1, zk2 and zk3 have it",
                                ElectionChecks::twoMissedOneTransaction)
                        .onFailure("The servers came to the election with different epochs.")
                        .onFailure(ElectionChecks.NOT_JOINED_YET, "Start {0} next, while zk3 leads.")
                        .onFailure(
                                ElectionChecks.NONE_MISSED_YET,
                                "zk4 and zk5 have not missed a write yet. Go on with steps 2 and 3.")
                        .onFailure(
                                "these servers have no data from any leader: {0}",
                                "{0} never joined the ensemble while zk3 led.")
                        .onFailure(
                                "(epoch, zxid, server) {0}: no server has missed anything",
                                "zk4 and zk5 missed no transaction.")
                        .onFailure("(epoch, zxid, server) {0}", "{1} missed {2} of zk3's transactions instead of {3}.")
                        .after(ledCheckId),
                checkToleratingExtraElections(
                                "third-and-fifth-are-down",
                                "zk3 and zk5 are down",
                                ElectionChecks::thirdAndFifthAreDown)
                        .onFailure("zk3 or zk5 is still running.")
                        .after(behindCheckId),
                checkToleratingExtraElections(
                                leadsCheckId,
                                "zk2 leads in the next epoch, zk1 and zk4 follow",
                                ElectionChecks::secondLeads)
                        .onFailure("zk2 is not leading zk1 and zk4 in the next epoch.")
                        .onFailure(
                                ElectionChecks.NO_ELECTION_YET,
                                "The election has not happened yet. Go on with steps 4 and 5.")
                        .after(behindCheckId),
                checkToleratingExtraElections(
                                "last-write-survived",
                                "zk4 has the write that it had missed",
                                ElectionChecks::lastWriteSurvived)
                        .onFailure("The ledger on zk4 holds another value than the task gives.")
                        .onFailure("it is not there", "The ledger does not exist on zk4.")
                        .onFailure(
                                "that value was written by transaction {0}",
                                "The right value was written, but not by zk3's last transaction.")
                        .after(leadsCheckId),
                check(
                        "answers-were-sealed-in-time",
                        "your answers were locked in before the servers could vote",
                        e -> new Steps(e).deadline().metBy(e, NEXT_LEADER, TWO_OR_FOUR, ONE_OR_TWO)),
                checkToleratingExtraElections(
                                "you-foretold-the-leader",
                                "you predicted the leader",
                                ElectionChecks::leaderWasPredicted)
                        .after(leadsCheckId),
                checkToleratingExtraElections(
                                "you-know-why-not-the-fourth",
                                "you know what decides between zk2 and zk4",
                                checks -> checks.judgeDecidingField(TWO_OR_FOUR, 2, 4))
                        .after(leadsCheckId),
                checkToleratingExtraElections(
                                "you-know-why-not-the-first",
                                "you know what decides between zk1 and zk2",
                                checks -> checks.judgeDecidingField(ONE_OR_TWO, 1, 2))
                        .after(leadsCheckId));
    }

    /** Creates a check that does not fail the learner if the servers held extra elections that the learner did not cause. */
    private static Check checkToleratingExtraElections(
            String id, String claim, Function<ElectionChecks, Verdict> rule) {
        Judge judge = e -> rule.apply(new ElectionChecks(e));
        return check(
                id, claim, e -> new Elections(e).unlessDisturbed(judge.verdict(e), new Steps(e).hadExtraElections()));
    }
}
