package quorumbook.labs.kafka.mininsync;

import static quorumbook.labs.kit.Precondition.allNodesRun;
import static quorumbook.labs.kit.Precondition.answered;
import static quorumbook.labs.kit.Precondition.holds;
import static quorumbook.labs.kit.Verdicts.firstFailure;
import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Prediction;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Replication;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.probe.PartitionProbe;

/** The exercise on min.insync.replicas: the learner chooses how few replicas may be in sync before writes are rejected. */
public final class MinInSync extends Exercise {
    private static final String DESCRIBE_CONFIG_COMMAND =
            "kafka-configs --describe --entity-type topics --entity-name {0}";

    /** A write that takes this long counts as delayed. With all brokers running, a write is much faster. */
    private static final long DELAYED_MILLIS = 500;

    private static final Question<String> SLOW_FOLLOWER = new Question<>(
            "slow-follower",
            "The minimum is 2, and one follower is paused. Is the next write with acks=all immediate, delayed or rejected?",
            AnswerType.oneOf("immediate", "delayed", "rejected"));
    private static final Question<Boolean> ACKS_1 = new Question<>(
            "acks-1",
            "The minimum is 2, and only the leader is in the ISR. Is a write with acks=1 acknowledged?",
            AnswerType.yesOrNo());

    private static final Check HAS_THREE_REPLICAS = safety(
                    "topic-has-three-replicas",
                    "the topic has one partition with three replicas",
                    Replication.hasOnePartition(3))
            .onFailure("The topic is missing, or does not have one partition with three replicas.");

    public MinInSync() {
        super(named("kafka/min-in-sync")
                .on(KRaft.separate(3, 1), Capability.PAUSE)
                .given(draw -> draw.word("orders", "orders-"))
                .setUp(bench -> Replication.createTopic(bench, bench.given().value("orders"), List.of(1, 2, 3), 1))
                .asks(SLOW_FOLLOWER, ACKS_1)
                .experiment(
                        PauseScript::run,
                        allNodesRun(),
                        holds(Topics.record("$orders"), HAS_THREE_REPLICAS),
                        answered(SLOW_FOLLOWER, ACKS_1)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(4, "writes-were-predicted")
                .shares(3, "one-failure-is-tolerated", "single-copy-is-rejected")
                .onlyAfter(
                        "one-failure-is-tolerated",
                        e -> e.get(PauseScript.MINIMUM) > 1,
                        "the topic still has the min.insync.replicas that it began with")
                .predicts("writes-were-predicted", SLOW_FOLLOWER, "delayed")
                .predicts("writes-were-predicted", ACKS_1, true));
    }

    @Override
    public boolean isAtRest(Bench bench) throws IOException {
        return new PartitionProbe(bench, bench.given().value("orders")).isSettled();
    }

    @Override
    public List<Check> checks() {
        return List.of(
                HAS_THREE_REPLICAS,
                check("writes-were-predicted", "you predicted both writes", MinInSync::judgePredictions),
                check(
                                "one-failure-is-tolerated",
                                "writes continue with two replicas in sync",
                                MinInSync::judgeAvailability)
                        .onFailure("A write failed although two replicas were in sync."),
                check(
                                "single-copy-is-rejected",
                                "writes are rejected with one replica in sync",
                                MinInSync::judgeDurability)
                        .onFailure("A write was not rejected although only one replica was in sync."));
    }

    private static Verdict judgePredictions(Evidence evidence) {
        Prediction<String> slowFollower = SLOW_FOLLOWER.answer(evidence);
        Prediction<Boolean> acks1 = ACKS_1.answer(evidence);
        long waited = evidence.phase(PauseScript.ONE_PAUSED).get(PauseScript.ACK_DELAY_MILLIS);
        require(waited >= DELAYED_MILLIS, "the follower had left the ISR before the lab's write arrived");
        require(
                evidence.phase(PauseScript.BOTH_PAUSED).get(PauseScript.ACKS_1_ACKNOWLEDGED),
                "the lab's write with acks=1 did not reach the leader");
        return firstFailure(
                () -> slowFollower.compare(
                        "delayed", "it was acknowledged after {0} ms, when the follower had left the ISR", waited),
                () -> acks1.compare(true, "it was acknowledged: the leader applies the minimum only to acks=all"));
    }

    private static Verdict judgeAvailability(Evidence evidence) {
        Evidence phase = evidence.phase(PauseScript.ONE_PAUSED);
        if (phase.get(PauseScript.ACKNOWLEDGED.of(2))) {
            return pass("a write with acks=all was acknowledged");
        }
        long minimum = evidence.lastTrial().get(PauseScript.MINIMUM);
        require(minimum > 2, "the follower that was not paused fell behind too");
        return phase.expected("a write with acks=all is acknowledged when one follower is paused")
                .see(DESCRIBE_CONFIG_COMMAND, evidence.given("orders"))
                .at(PauseScript.ACKNOWLEDGED.of(2))
                .actual("NotEnoughReplicasException: 2 replicas were in sync, and the topic requires {0}", minimum);
    }

    private static Verdict judgeDurability(Evidence evidence) {
        Evidence phase = evidence.phase(PauseScript.BOTH_PAUSED);
        return phase.get(PauseScript.ACKNOWLEDGED.of(1))
                ? phase.expected("a write with acks=all is rejected when both followers are paused")
                        .see(DESCRIBE_CONFIG_COMMAND, evidence.given("orders"))
                        .at(PauseScript.ACKNOWLEDGED.of(1))
                        .actual(
                                "it was acknowledged, and only the leader had it: the min.insync.replicas that applies to this topic is {0}",
                                evidence.lastTrial().get(PauseScript.MINIMUM))
                : pass("a write with acks=all got NotEnoughReplicasException");
    }
}
