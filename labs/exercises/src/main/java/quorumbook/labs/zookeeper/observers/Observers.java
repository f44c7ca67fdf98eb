package quorumbook.labs.zookeeper.observers;

import static quorumbook.labs.kit.Precondition.answered;
import static quorumbook.labs.kit.Verdicts.pass;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.Check;
import quorumbook.labs.CleanUp;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Ensembles;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Prediction;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Verdicts;
import quorumbook.labs.observe.Members;
import quorumbook.labs.observe.Settling;
import quorumbook.labs.probe.MembersProbe;

/** The learner turns two servers of a remote branch office into observers, and predicts what their clients can do when voters fail. */
public final class Observers extends Exercise {
    private static final List<NodeId> DATA_CENTRE = List.of(NodeId.zk(1), NodeId.zk(2), NodeId.zk(3));
    private static final List<NodeId> BRANCH = List.of(NodeId.zk(4), NodeId.zk(5));
    private static final AnswerType<String> ACCESS = AnswerType.oneOf("read", "write", "both", "neither");
    private static final Question<String> ONE_DOWN = new Question<>(
            "one-down",
            "With one server of the data centre down, can a client of zk4 read, write, both or neither?",
            ACCESS);
    private static final Question<String> TWO_DOWN = new Question<>(
            "two-down",
            "With two servers of the data centre down, can a client of zk4 read, write, both or neither?",
            ACCESS);
    private static final Note<String> POSSIBLE_ACCESS = Note.text("possible through zk4 with ");
    private static final String OUTAGE = "voters fail";
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    public Observers() {
        super(named("zookeeper/observers")
                .on(Ensemble.of(5).reconfigurable(0).stopped(), Capability.PAUSE)
                .given(draw -> draw.word("stock", "/stock-"))
                .setUp(bench -> {
                    Ensembles.start(bench.cluster(), NodeId.zk(3), DATA_CENTRE.toArray(NodeId[]::new));
                    Ensembles.start(bench.cluster(), NodeId.zk(3), BRANCH.toArray(NodeId[]::new));
                })
                .znode("$stock", "40")
                .asks(ONE_DOWN, TWO_DOWN)
                .experiment(
                        Observers::pauseVoters, Observers::branchServersAreObservers, answered(ONE_DOWN, TWO_DOWN)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(3, "branch-is-not-needed", "all-five-are-members")
                .shares(2, "one-down-was-predicted", "two-down-was-predicted")
                .parts(
                        "branch-is-not-needed",
                        BRANCH,
                        (e, server) -> !e.get(MembersProbe.MEMBERS).voters().contains(server))
                .parts(
                        "all-five-are-members",
                        BRANCH,
                        (e, server) -> e.get(MembersProbe.MEMBERS).observers().contains(server))
                .predicts("one-down-was-predicted", ONE_DOWN, "both")
                .predicts("two-down-was-predicted", TWO_DOWN, "neither"));
    }

    private static boolean branchServersAreObservers(Trial trial) throws InterruptedException {
        Ensembles.repair(trial.cluster());
        Members members = MembersProbe.await(trial.cluster()).members();
        trial.note(MembersProbe.MEMBERS, members);
        return members.equals(new Members(DATA_CENTRE, BRANCH));
    }

    private static void pauseVoters(Trial trial) throws Exception {
        Cluster cluster = trial.cluster();

        trial.phase(OUTAGE);
        NodeId leader = Ensembles.awaitLeader(cluster);
        List<NodeId> followers =
                DATA_CENTRE.stream().filter(server -> !server.equals(leader)).toList();
        String path = trial.freshZnode("stock");
        ZooKeeper client = trial.client(cluster.client(BRANCH.get(0)).toString());
        trial.during(new Fault.Pause(followers.get(0)), () -> {
            trial.note(POSSIBLE_ACCESS.of(ONE_DOWN.id()), access(client, path));
            trial.during(new Fault.Pause(followers.get(1)), () -> {
                if (!Settling.await(cluster, TIMEOUT).satisfied()) {
                    throw new ClusterException("The servers have not settled after two voters were paused.");
                }
                trial.note(POSSIBLE_ACCESS.of(TWO_DOWN.id()), access(client, path));
            });
        });
        CleanUp.afterVerdict(trial.bench(), () -> Ensembles.awaitLeader(cluster));
    }

    private static String access(ZooKeeper client, String path) throws Exception {
        boolean reads = works(() -> client.getData(path, false, null));
        if (works(() -> client.setData(path, new byte[0], -1))) {
            return reads ? "both" : "write";
        }
        return reads ? "read" : "neither";
    }

    private static boolean works(Trial.Action request) throws Exception {
        try {
            request.run();
            return true;
        } catch (KeeperException.ConnectionLossException | KeeperException.SessionExpiredException e) {
            return false;
        }
    }

    @Override
    public List<Check> checks() {
        String voters = "branch-is-not-needed";
        String members = "all-five-are-members";
        return List.of(
                check(voters, "any two servers of the data centre are a majority", Observers::branchIsNotNeeded)
                        .onFailure("Two servers of the data centre are not always a majority of the voters."),
                check(members, "zk4 and zk5 are still members", Observers::allAreMembers)
                        .onFailure("A server is missing from the list of members.")
                        .after(voters),
                check(
                                "one-down-was-predicted",
                                "you predicted what works with one voter down",
                                e -> predicted(
                                        e,
                                        ONE_DOWN,
                                        "both",
                                        "both worked: an observer answers reads, and forwards writes to the leader"))
                        .after(members),
                check(
                                "two-down-was-predicted",
                                "you predicted what works with two voters down",
                                e -> predicted(
                                        e,
                                        TWO_DOWN,
                                        "neither",
                                        "neither worked: one of three voters is not a majority, and an observer without a leader serves no client"))
                        .after(members));
    }

    private static Verdict branchIsNotNeeded(Evidence evidence) {
        Members members = evidence.lastTrial().get(MembersProbe.MEMBERS);
        for (NodeId down : DATA_CENTRE) {
            long remainingVoters = members.votersAmong(
                    DATA_CENTRE.stream().filter(server -> !server.equals(down)).toList());
            if (remainingVoters < members.majority()) {
                return evidence.expected("a majority of the voters is left without the branch and {0}", down)
                        .see("zk config")
                        .at(MembersProbe.MEMBERS)
                        .actual(
                                "the voters are {0}: a majority is {1}, and {2} would be left",
                                members.voters(), members.majority(), remainingVoters);
            }
        }
        return pass("the voters are {0}", members.voters());
    }

    private static Verdict allAreMembers(Evidence evidence) {
        Members members = evidence.lastTrial().get(MembersProbe.MEMBERS);
        List<NodeId> missing = BRANCH.stream()
                .filter(server -> !members.observers().contains(server))
                .toList();
        return missing.isEmpty()
                ? pass("the observers are {0}", BRANCH)
                : evidence.expected("all five servers are in the list of members")
                        .see("zk config")
                        .at(MembersProbe.MEMBERS)
                        .actual("missing: {0}", missing);
    }

    private static Verdict predicted(
            Evidence evidence, Question<String> question, String usualResult, String explanation) {
        Prediction<String> prediction = question.answer(evidence);
        if (evidence.lastTrial().get(Trial.END) == Trial.End.EARLY) {
            return Verdicts.skipped("answer both questions first");
        }
        return prediction.compareIfUsual(
                evidence.phase(OUTAGE).get(POSSIBLE_ACCESS.of(question.id())), usualResult, explanation);
    }
}
