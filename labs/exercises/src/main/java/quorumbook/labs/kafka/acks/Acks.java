package quorumbook.labs.kafka.acks;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.Bench;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Verdicts;
import quorumbook.labs.observe.Members;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.probe.PartitionProbe;
import quorumbook.labs.probe.ReplicaProbe;

/**
 * Teaches what an acknowledgement guarantees when the leader dies. The followers are paused, records are acknowledged, and the leader is
 * killed. Reference producers show what each acks setting loses under this fault, and the learner's program must lose nothing.
 */
public final class Acks extends Exercise {
    static final List<String> ACKS_SETTINGS = List.of("0", "1", "all");

    /** The topic of the lesson's experiment, in which the learner loses a record on purpose. */
    private static final String EXPERIMENT_TOPIC = "risky";

    static final Claim TOPIC = Claim.of(
                    "topic-keeps-three-copies",
                    "the topic has three replicas and min.insync.replicas=2",
                    e -> AcksChecks.topic(e.lastTrial()))
            .onFailure("The topic is missing, or is not set up as the task requires.");
    static final Claim ACKNOWLEDGED = Claim.of(
                    "records-are-acknowledged",
                    Message.of(
                            "while nothing fails, send reports {0} records as acknowledged",
                            AcksScript.RECORDS_WITHOUT_FAULTS),
                    e -> AcksChecks.allAreAcknowledged(e.lastTrial()))
            .onFailure("send did not report all 1000 records as acknowledged.")
            .calling("send(String topic, String stem, int count)")
            .after(TOPIC);
    static final Claim NONE_LOST = Claim.of(
                    "no-acknowledged-record-is-lost",
                    "send reports each acknowledged record, and none of them is lost when the leader dies",
                    e -> AcksChecks.noneIsLost(e.lastTrial()))
            .onFailure("What send reported as acknowledged does not match what the topic has.")
            .after(ACKNOWLEDGED);
    private static final Claim PREDICTED = Claim.of(
                    "you-foretold-the-losses",
                    "you predicted what each acks can lose",
                    e -> AcksChecks.predictions(e.lastTrial()))
            .after(ACKNOWLEDGED);

    public Acks() {
        super(named("kafka/acks")
                .on(KRaft.combined(3), Capability.PAUSE, Capability.KILL)
                .given(draw -> draw.word("topic", "payments-")
                        .put("many", Integer.toString(AcksScript.RECORDS_WITHOUT_FAULTS)))
                .asks(ACKS_SETTINGS.stream().map(Acks::question).toArray(Question<?>[]::new))
                .program(3, TOPIC, ACKNOWLEDGED, NONE_LOST, PREDICTED)
                .onFailure(
                        "send sends every record, and returns when the outcome of each is known",
                        "send ended before the outcome of every record was known.")
                .onFailure(
                        "send reports every record that was acknowledged, also when the leader dies",
                        "send did not report some records that were acknowledged.")
                .onFailure(Round.LOSS_MESSAGE, "{3} of the records that send reported as acknowledged were lost.")
                .onFailure(OrdinaryStems.REPORTED, "send did not report exactly the values that it was asked to send.")
                .onFailure(OrdinaryStems.STORED, "send did not write exactly the values that it was asked to send.")
                .script(trial -> new AcksScript(trial).run()));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(5, NONE_LOST)
                .shares(2, TOPIC, PREDICTED)
                .script(trial -> new AcksScript(trial).runOnANewTopic(), ACKNOWLEDGED, NONE_LOST)
                .ifSkipped(PREDICTED.id(), Acks::usualLosses));
    }

    @Override
    public Optional<String> measuredResult(History history, String question) {
        List<Round> rounds = Round.all(Evidence.of(history).lastTrial());
        return ACKS_SETTINGS.stream()
                .filter(acks -> !rounds.isEmpty() && question(acks).id().equals(question))
                .map(acks -> AcksChecks.result(rounds, acks))
                .findFirst();
    }

    /** Also true without a majority of the controllers: then no election can complete, so there is nothing to wait for. */
    @Override
    public boolean hasSettled(Bench bench, Members members, Observation seen) {
        return lacksQuorum(bench) || super.hasSettled(bench, members, seen);
    }

    @Override
    public boolean isAtRest(Bench bench) throws IOException {
        return lacksQuorum(bench) || new PartitionProbe(bench, EXPERIMENT_TOPIC).isSettled();
    }

    /**
     * Refuses a topic change without a quorum. The tool would block for a minute, and the change might still be applied later, with
     * different results at the prompt and in the grader.
     */
    @Override
    public Optional<String> reasonToRefuseTool(Bench bench, String line) {
        boolean changesTopics = line.matches("(?s).*\\s--(create|alter|delete)\\b.*");
        if (!changesTopics || !lacksQuorum(bench)) {
            return Optional.empty();
        }
        List<String> repairs = new ReplicaProbe(bench)
                .brokersDown().stream()
                        .map(broker -> switch (bench.cluster().condition(broker)) {
                            case PAUSED -> "/resume " + broker;
                            case ISOLATED -> "/rejoin " + broker;
                            default -> "/start " + broker;
                        })
                        .toList();
        return Optional.of(Message.of(
                "This line was not run, because a change needs two running brokers. First type: {0}", repairs));
    }

    private static boolean lacksQuorum(Bench bench) {
        return new ReplicaProbe(bench).brokersDown().size() > 1;
    }

    /** Compares the predictions with the usual losses. Used when the learner's program does not work, so no leader was killed. */
    private static Verdict usualLosses(Evidence evidence) {
        return Verdicts.firstFailureOf(
                ACKS_SETTINGS,
                acks -> question(acks)
                        .answer(evidence)
                        .compare(
                                !acks.equals("all"),
                                "only acks=all keeps every acknowledged record when the leader dies"));
    }

    static Question<Boolean> question(String acks) {
        return new Question<>(
                "acks-" + acks,
                Message.of("in these rounds, with acks={0}: can an acknowledged record be lost? yes or no", acks),
                AnswerType.yesOrNo());
    }
}
