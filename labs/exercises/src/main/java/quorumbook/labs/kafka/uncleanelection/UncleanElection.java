package quorumbook.labs.kafka.uncleanelection;

import static quorumbook.labs.kafka.uncleanelection.OfflineTopics.ACKNOWLEDGED;
import static quorumbook.labs.kit.Verdicts.firstFailure;
import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Deadline;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.LastStep;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Replication;

/**
 * The exercise in which the last in-sync replica of two topics is dead. The learner accepts data loss to bring the clicks topic online, and
 * leaves the payments topic offline until that replica returns.
 */
public final class UncleanElection extends Exercise {
    private static final Question<Long> LOST = new Question<>(
            "lost",
            "How many of the 10 acknowledged records does your unclean election remove from the topic?",
            AnswerType.number());
    private static final Question<Boolean> RESTORED = new Question<>(
            "restored",
            "kafka1 then returns with all 10 records on its disk. Do the removed records come back?",
            AnswerType.yesOrNo());

    /** Stored with a prediction: whether it was made before the election. */
    private static final Note<Boolean> BEFORE_ELECTION = Note.flag("before the election");

    public UncleanElection() {
        super(named("kafka/unclean-election")
                .on(KRaft.separate(3, 1).with(Replication.SETTINGS), Capability.KILL, Capability.PAUSE)
                .given(draw -> draw.word("clicks", "clicks-").word("payments", "payments-"))
                .setUp(bench -> new OfflineTopics(bench).setUp())
                .asks(LOST, RESTORED)
                .inspect(bench -> new OfflineTopics(bench).inspect()));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(6, "payments-lost-nothing", "loss-was-predicted")
                .shares(4, "clicks-did-not-wait")
                .shares(2, "recovery-is-complete")
                .harmless(2, "unclean-election-is-off")
                .lastStep(LastStep::startBrokers)
                .onlyWith("payments-lost-nothing", "clicks-did-not-wait")
                .onlyWith("unclean-election-is-off", "clicks-did-not-wait")
                .predicts("loss-was-predicted", LOST, (long) ACKNOWLEDGED - OfflineTopics.RECORDS_ON_KAFKA2)
                .predicts("loss-was-predicted", RESTORED, false));
    }

    @Override
    public Map<String, String> situation(Bench bench, String question) throws InterruptedException {
        Map<String, String> situation = new HashMap<>();
        BEFORE_ELECTION.put(situation, new OfflineTopics(bench).isBeforeElection());
        return situation;
    }

    @Override
    public boolean isAtRest(Bench bench) throws IOException, ExecutionException, InterruptedException {
        return new OfflineTopics(bench).isAtRest();
    }

    @Override
    public List<String> questionsDueBefore(Given given, String input) {
        boolean elects =
                input.matches("(?is).*(election-?type\\W+unclean|unclean\\.leader\\.election\\.enable\\W+true).*");
        return elects ? List.of(LOST.id(), RESTORED.id()) : List.of();
    }

    @Override
    public boolean isInTime(History history, Event.Predicted answer) {
        return BEFORE_ELECTION.in(answer).orElse(false);
    }

    @Override
    public List<Check> checks() {
        String recoveryCheckId = "recovery-is-complete";
        String clicksCheckId = "clicks-did-not-wait";
        return List.of(
                check(
                                recoveryCheckId,
                                "you finished the steps, and all brokers run",
                                UncleanElection::judgeRecoveryComplete)
                        .onFailure("Not all brokers are running yet. Start kafka1 after the election."),
                check(clicksCheckId, "the clicks topic got a leader without kafka1", UncleanElection::judgeClicksTopic)
                        .onFailure("The clicks topic got no leader while kafka1 was down.")
                        .after(recoveryCheckId),
                check(
                                "payments-lost-nothing",
                                "the payments topic has all its records",
                                UncleanElection::judgePaymentsTopic)
                        .onFailure("The payments topic has lost records.")
                        .after(recoveryCheckId),
                check("loss-was-predicted", "you predicted what the election loses", UncleanElection::judgePredictions)
                        .after(clicksCheckId),
                safety(
                                "unclean-election-is-off",
                                "automatic unclean election is off",
                                UncleanElection::judgeUncleanElectionOff)
                        .onFailure("Automatic unclean election is still on."));
    }

    private static Verdict judgeRecoveryComplete(Evidence evidence) {
        List<String> down = evidence.get(OfflineTopics.DOWN);
        return down.isEmpty()
                ? pass("all brokers run")
                : evidence.expected("you answer the questions, hold the election, and only then start kafka1")
                        .see("/cluster")
                        .actual("not running: {0}", down);
    }

    /** The number of lost records, counted from the end of the log, since an election removes nothing from its beginning. */
    private static long lostClicks(Evidence evidence) {
        List<Long> offsets = Replication.survivingOffsets(evidence, evidence.given("clicks"));
        return ACKNOWLEDGED
                - offsets.stream().mapToLong(offset -> offset + 1).max().orElse(0);
    }

    private static Verdict judgeClicksTopic(Evidence evidence) {
        long lost = lostClicks(evidence);
        Failure failure = evidence.expected(
                "kafka2 or kafka3 becomes the leader of {0} while kafka1 is down", evidence.given("clicks"));
        if (lost == ACKNOWLEDGED) {
            return failure.needsReset().actual("the topic or all its records were deleted");
        }
        return lost == 0
                ? failure.needsReset().actual("the topic stayed offline until kafka1 was back")
                : pass("a replica that was not in sync took over");
    }

    private static Verdict judgePaymentsTopic(Evidence evidence) {
        String topic = evidence.given("payments");
        int survivingRecords = Replication.survivingOffsets(evidence, topic).size();
        return survivingRecords == ACKNOWLEDGED
                ? pass("all {0} records are there", survivingRecords)
                : evidence.expected("{0} waits for kafka1, and keeps its {1} records", topic, ACKNOWLEDGED)
                        .at(Event.LogSeen.class)
                        .needsReset()
                        .actual("only {0} of them are left", survivingRecords);
    }

    private static Verdict judgePredictions(Evidence evidence) {
        Deadline deadline = new Deadline(
                "the election",
                answer -> require(BEFORE_ELECTION.in(answer), "the lab has not recorded when you answered"));
        long lost = lostClicks(evidence);
        return firstFailure(
                () -> deadline.metBy(evidence, LOST, RESTORED),
                () -> LOST.answer(evidence, deadline)
                        .compare(
                                lost,
                                "{0} were removed: the first running broker in Replicas was elected, and its log ended at offset {1}",
                                lost,
                                ACKNOWLEDGED - lost),
                () -> RESTORED.answer(evidence, deadline)
                        .compare(false, "they are still missing: kafka1 truncated its log to match the new leader's"));
    }

    private static Verdict judgeUncleanElectionOff(Evidence evidence) {
        List<String> enabled = evidence.get(OfflineTopics.UNCLEAN_ENABLED);
        return enabled.isEmpty()
                ? pass("unclean.leader.election.enable is false")
                : evidence.expected("unclean.leader.election.enable is false, so that the next outage loses nothing")
                        .see("kafka-topics --describe")
                        .at(OfflineTopics.UNCLEAN_ENABLED)
                        .actual("it is true for {0}", enabled);
    }
}
