package quorumbook.labs.kafka.kraftquorum;

import static quorumbook.labs.kit.Precondition.allNodesRun;
import static quorumbook.labs.kit.Precondition.answered;
import static quorumbook.labs.kit.Precondition.holds;
import static quorumbook.labs.kit.Verdicts.firstFailure;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Prediction;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Replication;

/**
 * The exercise that shows that metadata changes need a majority of the controllers, but reads and writes do not. The trial kills the
 * controllers, because the active controller differs between runs, so a submission could not name it.
 */
public final class KRaftQuorum extends Exercise {
    private static final Question<List<String>> VOTERS = new Question<>(
            "voters",
            "Which nodes vote when a new active controller is elected? List their node ids.",
            AnswerType.of(
                            "node ids, separated by spaces",
                            "7 8 9",
                            answer -> Optional.of(AnswerType.words(answer))
                                    .filter(ids ->
                                            !ids.isEmpty() && ids.stream().allMatch(id -> id.matches("\\d{1,9}")))
                                    .map(ids -> ids.stream().distinct().sorted().toList()))
                    .matching("\\d{1,9}([ ,]+\\d{1,9})*"));
    private static final Question<Boolean> CREATE_WITH_TWO =
            yesOrNo("create-with-two", "The active controller is killed. Can a topic be created a few seconds later?");
    private static final Question<Boolean> CREATE_WITH_ONE = yesOrNo(
            "create-with-one",
            "A second controller is killed. One controller and both brokers are still running. Can a topic be created?");
    private static final Question<Boolean> WRITE_AND_READ = yesOrNo(
            "write-and-read",
            "With only one of the three controllers running, can clients write to an existing topic and read from it?");
    private static final Question<Boolean> NEW_LEADER = yesOrNo(
            "new-leader",
            "With only one of the three controllers running, a partition's leader is killed. Does its follower take over?");

    private static final Check VOTERS_WERE_FOUND = check(
                    "voters-were-found", "you found the voters", KRaftQuorum::judgeVoters)
            .onFailure("Your answer does not list exactly the voters.");

    public KRaftQuorum() {
        super(named("kafka/kraft-quorum")
                .on(KRaft.separate(2, 3).with(Replication.SETTINGS), Capability.KILL)
                .asks(VOTERS, CREATE_WITH_TWO, CREATE_WITH_ONE, WRITE_AND_READ, NEW_LEADER)
                .experiment(
                        trial -> new QuorumScript(trial).run(),
                        allNodesRun(),
                        holds(trial -> new QuorumScript(trial).recordVoters(), VOTERS_WERE_FOUND),
                        answered(CREATE_WITH_TWO, CREATE_WITH_ONE, WRITE_AND_READ, NEW_LEADER)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(6, "outage-was-predicted")
                .shares(2, "failover-was-predicted", "voters-were-found")
                .predicts("failover-was-predicted", CREATE_WITH_TWO, true)
                .predicts("outage-was-predicted", CREATE_WITH_ONE, false)
                .predicts("outage-was-predicted", WRITE_AND_READ, true)
                .predicts("outage-was-predicted", NEW_LEADER, false));
    }

    private static Question<Boolean> yesOrNo(String id, String text) {
        return new Question<>(id, text, AnswerType.yesOrNo());
    }

    @Override
    public boolean canBeAnsweredAgain(String question) {
        return question.equals(VOTERS.id());
    }

    @Override
    public List<Check> checks() {
        return List.of(
                VOTERS_WERE_FOUND,
                check(
                        "failover-was-predicted",
                        "you predicted what works with two controllers",
                        KRaftQuorum::judgeFailoverPrediction),
                check(
                        "outage-was-predicted",
                        "you predicted what works with one controller",
                        KRaftQuorum::judgeOutagePredictions));
    }

    private static Verdict judgeVoters(Evidence evidence) {
        List<String> voters = evidence.lastTrial().get(QuorumScript.VOTERS);
        Prediction<List<String>> answer = VOTERS.answer(evidence);
        return answer.value().equals(voters)
                ? answer.right()
                : evidence.expected("the node ids of the voters, and of no observer")
                        .see("kafka-metadata-quorum describe --replication")
                        .at(answer.event())
                        .actual("you answered {0}", answer.event().answer());
    }

    private static Verdict judgeFailoverPrediction(Evidence evidence) {
        return compare(
                CREATE_WITH_TWO.answer(evidence),
                evidence.phase(QuorumScript.TWO_LEFT),
                QuorumScript.CREATED,
                true,
                "the topic was created: two of three voters are a majority, and they elected a new active controller");
    }

    private static Verdict judgeOutagePredictions(Evidence evidence) {
        Prediction<Boolean> create = CREATE_WITH_ONE.answer(evidence);
        Prediction<Boolean> writeAndRead = WRITE_AND_READ.answer(evidence);
        Prediction<Boolean> newLeader = NEW_LEADER.answer(evidence);
        Evidence phase = evidence.phase(QuorumScript.ONE_LEFT);
        return firstFailure(
                () -> compare(
                        create,
                        phase,
                        QuorumScript.CREATED,
                        false,
                        "the request timed out: brokers do not vote, and one of three voters is not a majority"),
                () -> compare(
                        writeAndRead,
                        phase,
                        QuorumScript.WRITTEN_AND_READ,
                        true,
                        "a record was written with acks=all and read again: brokers keep using the metadata that they have"),
                () -> compare(
                        newLeader,
                        phase,
                        QuorumScript.LEADER_CHANGED,
                        false,
                        "the dead broker remained the leader: only an active controller can choose another"));
    }

    private static Verdict compare(
            Prediction<Boolean> prediction,
            Evidence phase,
            Note<Boolean> outcome,
            boolean usualOutcome,
            String explanation) {
        return prediction.compareIfUsual(phase.get(outcome), usualOutcome, explanation);
    }
}
