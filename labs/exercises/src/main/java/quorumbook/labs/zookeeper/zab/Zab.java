package quorumbook.labs.zookeeper.zab;

import static quorumbook.labs.kit.Verdicts.pass;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.ServerSettings;
import quorumbook.labs.cluster.Verb;
import quorumbook.labs.cluster.config.Timeouts;
import quorumbook.labs.kit.Actions;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Ensembles;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Precondition;
import quorumbook.labs.kit.Prediction;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Verdicts;
import quorumbook.labs.kit.Znodes;

/** The learner makes two writes, one logged by a majority and one only by the leader, and predicts which survive two recoveries. */
public final class Zab extends Exercise {
    /** The leader waits a day for paused followers, so that the outcome does not depend on how fast the learner types. */
    private static final ServerSettings SETTINGS =
            ServerSettings.DEFAULT.with("syncLimit", Duration.ofDays(1).dividedBy(Timeouts.ZOOKEEPER_TICK));

    private static final Question<Boolean> MAJORITY_WRITE_WITHOUT_LEADER = new Question<>(
            "majority-without-zk3", "Only zk1 and zk2 come back. Does the znode majority exist?", AnswerType.yesOrNo());
    private static final Question<Boolean> LEADER_ONLY_WRITE_WITHOUT_LEADER = new Question<>(
            "alone-without-zk3", "Only zk1 and zk2 come back. Does the znode alone exist?", AnswerType.yesOrNo());
    private static final Question<Boolean> LEADER_ONLY_WRITE_WITH_LEADER = new Question<>(
            "alone-with-zk3", "Only zk2 and zk3 come back. Does the znode alone exist?", AnswerType.yesOrNo());

    private static final Check LOGGED_BY_MAJORITY = check(
                    "majority-logged-one-write",
                    "only zk1 and zk3 have logged the znode majority",
                    e -> isLoggedBy(e, Recovery.MAJORITY_ZNODE, List.of("zk1", "zk3")))
            .onFailure("The znode majority is not in the logs of exactly zk1 and zk3.");
    private static final Check LOGGED_BY_LEADER_ONLY = check(
                    "only-the-leader-logged-one-write",
                    "only zk3 has logged the znode alone",
                    e -> isLoggedBy(e, Recovery.LEADER_ONLY_ZNODE, List.of("zk3")))
            .onFailure("The znode alone is missing from the log of zk3, or is in another log too.");
    private static final Check DOWN = check(
                    "servers-are-down", "all servers are down, with their files as they wrote them", Zab::areDown)
            .onFailure("Some servers are still running or paused.")
            .onFailure("each log has all that its server has logged", "The files of a server were changed.")
            .after(LOGGED_BY_LEADER_ONLY);

    public Zab() {
        super(named("zookeeper/zab")
                .on(Ensemble.of(3).stopped().with(SETTINGS), Capability.KILL, Capability.PAUSE)
                .given(draw -> draw.word("ledger", "/ledger-"))
                .setUp(Zab::setUp)
                .asks(MAJORITY_WRITE_WITHOUT_LEADER, LEADER_ONLY_WRITE_WITHOUT_LEADER, LEADER_ONLY_WRITE_WITH_LEADER)
                .experiment(
                        Recovery::run,
                        Precondition.holds(Recovery::readLogs, LOGGED_BY_MAJORITY, LOGGED_BY_LEADER_ONLY, DOWN),
                        Precondition.answered(
                                MAJORITY_WRITE_WITHOUT_LEADER,
                                LEADER_ONLY_WRITE_WITHOUT_LEADER,
                                LEADER_ONLY_WRITE_WITH_LEADER)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(11, "recoveries-were-predicted")
                .shares(4, "majority-logged-one-write", "only-the-leader-logged-one-write")
                .independent("servers-are-down")
                .onlyWith("servers-are-down", "majority-logged-one-write", "only-the-leader-logged-one-write")
                .predicts("recoveries-were-predicted", MAJORITY_WRITE_WITHOUT_LEADER, true)
                .predicts("recoveries-were-predicted", LEADER_ONLY_WRITE_WITHOUT_LEADER, false)
                .predicts("recoveries-were-predicted", LEADER_ONLY_WRITE_WITH_LEADER, true));
    }

    private static void setUp(Bench bench) throws Exception {
        Ensembles.start(bench.cluster(), Recovery.LEADER, NodeId.zk(1), Recovery.LEADER);
        Ensembles.start(bench.cluster(), Recovery.LEADER, NodeId.zk(2));
        Znodes.recreate(bench, bench.given().value("ledger"), "");
    }

    @Override
    public Optional<NodeId> zkCommandServer() {
        return Optional.of(Recovery.LEADER);
    }

    @Override
    public List<Check> checks() {
        return List.of(
                LOGGED_BY_MAJORITY,
                LOGGED_BY_LEADER_ONLY,
                DOWN,
                check("recoveries-were-predicted", "you predicted which writes survive", Zab::werePredicted));
    }

    private static Verdict isLoggedBy(Evidence evidence, String name, List<String> wanted) {
        String path = evidence.given("ledger") + "/" + name;
        List<String> servers = evidence.lastTrial().get(Recovery.LOGGED_BY.of(name));
        if (servers.equals(wanted)) {
            return pass("{0} is in the transaction log of {1}", path, servers);
        }
        Failure failure = evidence.expected("{0} is in the transaction log of {1}, and in no other", path, wanted)
                .see("zkTxnLogToolkit.sh zk3/version-2/log.100000001")
                .at(Recovery.LOGGED_BY.of(name));
        return servers.isEmpty()
                ? failure.needsResetIf(evidence.lastTrial().get(Recovery.ALIVE).isEmpty())
                        .actual(
                                "no log has it as an existing persistent znode; zk3 logs a write only if the session is open and a follower is still connected")
                : failure.needsReset().actual("it is in the log of {0}", servers);
    }

    private static Verdict areDown(Evidence evidence) {
        Actions edits =
                evidence.actions().where(done -> Set.of(Verb.WIPED, Verb.OTHER).contains(Actions.verb(done)));
        if (!edits.all().isEmpty()) {
            return evidence.expected("each log has all that its server has logged")
                    .needsReset()
                    .actual("you changed the files of {0}", edits.nodes());
        }
        List<String> alive = evidence.lastTrial().get(Recovery.ALIVE);
        return alive.isEmpty()
                ? pass("no server process is left")
                : evidence.expected("no server process is left")
                        .see("/cluster")
                        .at(Recovery.ALIVE)
                        .actual("still running or paused: {0}", alive);
    }

    private static Verdict werePredicted(Evidence evidence) {
        Prediction<Boolean> majority = MAJORITY_WRITE_WITHOUT_LEADER.answer(evidence);
        Prediction<Boolean> dropped = LEADER_ONLY_WRITE_WITHOUT_LEADER.answer(evidence);
        Prediction<Boolean> adopted = LEADER_ONLY_WRITE_WITH_LEADER.answer(evidence);
        List<String> znodesWithoutLeader =
                evidence.phase(Recovery.WITHOUT_LEADER).get(Recovery.CHILDREN);
        List<String> znodesWithLeader = evidence.phase(Recovery.WITH_LEADER).get(Recovery.CHILDREN);
        return Verdicts.firstFailure(
                () -> majority.compareIfUsual(
                        znodesWithoutLeader.contains(Recovery.MAJORITY_ZNODE),
                        true,
                        "it exists: zk1 won with the higher zxid, and sent the write to zk2"),
                () -> dropped.compareIfUsual(
                        znodesWithoutLeader.contains(Recovery.LEADER_ONLY_ZNODE),
                        false,
                        "it does not exist: neither zk1 nor zk2 had logged it"),
                () -> adopted.compareIfUsual(
                        znodesWithLeader.contains(Recovery.LEADER_ONLY_ZNODE),
                        true,
                        "it exists: zk3 won with the higher zxid, and committed its whole log"),
                () -> pass(
                        "without zk3 the znodes are {0}; with zk3 they are {1}",
                        znodesWithoutLeader, znodesWithLeader));
    }
}
