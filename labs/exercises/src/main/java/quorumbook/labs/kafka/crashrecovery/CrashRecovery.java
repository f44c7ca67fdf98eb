package quorumbook.labs.kafka.crashrecovery;

import static quorumbook.labs.kit.Precondition.answered;
import static quorumbook.labs.kit.Precondition.holds;
import static quorumbook.labs.kit.Verdicts.firstFailureOf;
import static quorumbook.labs.kit.Verdicts.pass;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.cluster.ServerSettings;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Note;
import quorumbook.labs.kafka.crashrecovery.OutageScript.Topic;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.LastStep;
import quorumbook.labs.kit.Measurement;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Replication;
import quorumbook.labs.kit.Topics;

/**
 * The exercise on crash recovery. Kafka acknowledges records that are only in the page cache. So a killed process loses nothing, but a
 * power loss destroys the records that no other replica has.
 */
public final class CrashRecovery extends Exercise {
    private static final List<OutageQuestion> OUTAGE_QUESTIONS = List.of(
            question(
                    "kill-one-replica",
                    "The topic has one replica. Its broker is killed. Are acknowledged records lost?",
                    Outage.KILL,
                    Topic.SINGLE,
                    false,
                    "the page cache belongs to the operating system, and outlives the process"),
            question(
                    "power-one-replica",
                    "The topic has one replica. Its broker loses power. Are acknowledged records lost?",
                    Outage.POWER_OF_ONE,
                    Topic.SINGLE,
                    true,
                    "the records were only in the page cache"),
            question(
                    "power-one-of-three",
                    "The topic has three replicas. Only the leader loses power. Are acknowledged records lost?",
                    Outage.POWER_OF_ONE,
                    Topic.REPLICATED,
                    false,
                    "a follower had them all, and became the leader"),
            question(
                    "power-all-three",
                    "The topic has three replicas. All three lose power. Are acknowledged records lost?",
                    Outage.POWER_OF_ALL,
                    Topic.REPLICATED,
                    true,
                    "acks=all waits for the replicas' page caches, not for their disks"));
    private static final Note<List<String>> DOWN = Note.words("brokers down", " ");

    /** @param loses whether the explanation expects lost records. A different result means that the trial failed to cause the outage. */
    private record OutageQuestion(
            Question<Boolean> question, Outage outage, Topic topic, boolean loses, String explanation) {}

    private static final Check ALL_RUN = safety(
                    "every-broker-runs", "every broker runs when the check begins", CrashRecovery::allRun)
            .onFailure("Not all brokers are running.");
    private static final Check TOPIC_HAS_THREE_REPLICAS = check(
                    "topic-has-three-replicas",
                    "your topic has one partition with three replicas",
                    Replication.hasOnePartition(3))
            .onFailure("The topic is missing, or does not have one partition with three replicas.")
            .after(ALL_RUN);
    private static final Check ANSWERED =
            check("questions-are-answered", "you answered the four questions", CrashRecovery::areAnswered);

    public CrashRecovery() {
        super(named("kafka/crash-recovery")
                .on(
                        KRaft.separate(3, 1)
                                .with(ServerSettings.DEFAULT
                                        .with("log.flush.offset.checkpoint.interval.ms", 200)
                                        .with("log.initial.task.delay.ms", 0)
                                        .with("broker.session.timeout.ms", 3_000)
                                        .with("broker.heartbeat.interval.ms", 400)),
                        Capability.KILL)
                .given(draw -> draw.word("safe", "safe-"))
                .asks(OUTAGE_QUESTIONS.stream().map(OutageQuestion::question).toArray(Question<?>[]::new))
                .experiment(
                        trial -> new OutageScript(trial).run(),
                        holds(trial -> trial.note(DOWN, Replication.brokersDown(trial.bench())), ALL_RUN),
                        holds(Topics.record("$safe"), TOPIC_HAS_THREE_REPLICAS),
                        answered(OUTAGE_QUESTIONS.stream()
                                .map(OutageQuestion::question)
                                .toArray(Question<?>[]::new))));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        PartialCredit credit = new PartialCredit()
                .shares(11, "losses-were-predicted")
                .shares(7, "topic-survives")
                .harmless(1, ALL_RUN.id())
                .withoutShare(ANSWERED.id())
                .onlyWith(ALL_RUN.id(), TOPIC_HAS_THREE_REPLICAS.id())
                .lastStep(LastStep::startBrokers);
        OUTAGE_QUESTIONS.forEach(each -> credit.predicts("losses-were-predicted", each.question(), each.loses()));
        return Optional.of(credit);
    }

    private static OutageQuestion question(
            String id, String text, Outage outage, Topic topic, boolean loses, String explanation) {
        return new OutageQuestion(new Question<>(id, text, AnswerType.yesOrNo()), outage, topic, loses, explanation);
    }

    @Override
    public List<String> measurements(History history) {
        History trial = Evidence.of(history).lastTrial().history();
        Map<String, Measurement> runs = new LinkedHashMap<>();
        OutageScript.SPEED.of(Topic.REPLICATED).in(trial).ifPresent(run -> runs.put("default", run));
        OutageScript.SPEED.of(Topic.FLUSHED).in(trial).ifPresent(run -> runs.put("flush.messages=1", run));
        return Measurement.chart("one record at a time", runs, Measurement::p50Micros);
    }

    @Override
    public List<Check> checks() {
        return List.of(
                ALL_RUN,
                TOPIC_HAS_THREE_REPLICAS,
                ANSWERED,
                check("losses-were-predicted", "you predicted what each outage loses", CrashRecovery::predictions),
                check(
                                "topic-survives",
                                "your topic loses nothing, even when all three lose power",
                                CrashRecovery::survives)
                        .onFailure("Your topic lost acknowledged records."));
    }

    private static Verdict allRun(Evidence evidence) {
        List<String> down = evidence.lastTrial().get(DOWN);
        return down.isEmpty()
                ? pass("all three run")
                : evidence.expected("three running brokers").see("/cluster").actual("not running: {0}", down);
    }

    private static Verdict areAnswered(Evidence evidence) {
        OUTAGE_QUESTIONS.forEach(each -> each.question().answer(evidence));
        return pass("four answers");
    }

    private static Verdict predictions(Evidence evidence) {
        return firstFailureOf(OUTAGE_QUESTIONS, each -> {
            long lost = evidence.phase(each.outage().phase()).get(OutageScript.LOST.of(each.topic()));

            return each.question()
                    .answer(evidence)
                    .compareIfUsual(
                            lost > 0,
                            each.loses(),
                            "{0} of {1} records were lost: {2}",
                            lost,
                            each.outage().records(),
                            each.explanation());
        });
    }

    private static Verdict survives(Evidence evidence) {
        Note<Long> note = OutageScript.LOST.of(Topic.LEARNERS);
        for (Outage outage : Outage.values()) {
            Evidence round = evidence.phase(outage.phase());
            if (round.get(note) > 0) {
                return round.expected(
                                "every acknowledged record is in {0} when {1}", evidence.given("safe"), outage.phase())
                        .see("kafka-configs --describe --entity-type topics --entity-name {0}", evidence.given("safe"))
                        .at(note)
                        .actual(
                                "{0} of {1} records were lost, because they had not been flushed",
                                round.get(note), outage.records());
            }
        }
        return evidence.lastTrial().passIfProved("nothing was lost in three outages");
    }
}
