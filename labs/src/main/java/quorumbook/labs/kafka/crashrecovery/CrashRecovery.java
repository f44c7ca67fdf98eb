package quorumbook.labs.kafka.crashrecovery;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.ServerSettings;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Note;
import quorumbook.labs.kafka.crashrecovery.Scenario.Topic;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Measurement;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.probe.ReplicaProbe;
import quorumbook.labs.probe.TopicProbe;

/** Kafka acknowledges from the page cache: a killed process loses nothing, and a power loss takes what no other replica has. */
public final class CrashRecovery extends Exercise {
    private static final List<Case> CASES = List.of(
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

    /** @param loses what the explanation says; another outcome means that the staging did not work */
    private record Case(Question<Boolean> question, Outage outage, Topic topic, boolean loses, String explanation) {}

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
                .asks(CASES.stream().map(Case::question).toArray(Question<?>[]::new))
                .trial(0, CrashRecovery::trial));
    }

    private static Case question(
            String id, String text, Outage outage, Topic topic, boolean loses, String explanation) {
        return new Case(new Question<>(id, text, AnswerType.yesOrNo()), outage, topic, loses, explanation);
    }

    private static void trial(Trial trial) throws Exception {
        trial.note(
                DOWN,
                new ReplicaProbe(trial.bench())
                        .brokersDown().stream().map(NodeId::toString).toList());
        trial.continueIf(trial.passes("every-broker-runs"));
        trial.bench().note(TopicProbe.current(trial.bench(), trial.given("safe")));
        trial.continueIf(trial.passes("topic-has-three-replicas", "questions-are-answered"));
        new Scenario(trial).run();
    }

    @Override
    public List<String> measurements(History history) {
        History trial = Evidence.of(history).lastTrial().history();
        Map<String, Measurement> runs = new LinkedHashMap<>();
        Scenario.SPEED.of(Topic.REPLICATED).in(trial).ifPresent(run -> runs.put("default", run));
        Scenario.SPEED.of(Topic.FLUSHED).in(trial).ifPresent(run -> runs.put("flush.messages=1", run));
        return Measurement.chart("one record at a time", runs, Measurement::p50Micros);
    }

    @Override
    public List<Check> checks() {
        String runs = "every-broker-runs";
        return List.of(
                safety(
                        runs,
                        "every broker runs when the check begins",
                        e -> e.lastTrial().get(DOWN).isEmpty()
                                ? pass("all three run")
                                : e.expected("three running brokers")
                                        .see("/cluster")
                                        .actual("not running: {0}", e.get(DOWN))),
                check(
                                "topic-has-three-replicas",
                                "your topic has one partition with three replicas",
                                CrashRecovery::shape)
                        .after(runs),
                check("questions-are-answered", "you answered the four questions", e -> {
                    CASES.forEach(each -> each.question().answer(e));
                    return pass("four answers");
                }),
                check("losses-were-predicted", "you predicted what each outage loses", CrashRecovery::predictions),
                check(
                        "topic-survives",
                        "your topic loses nothing, even when all three lose power",
                        CrashRecovery::survives));
    }

    private static Verdict shape(Evidence evidence) {
        Event.TopicSeen topic = evidence.lastTrial().last(Event.TopicSeen.class);
        Failure failure = evidence.expected("topic {0} with one partition and three replicas", topic.topic())
                .see("kafka-topics --describe")
                .at(topic);
        List<Integer> replicas =
                topic.partitions().stream().map(Event.Partition::replicas).toList();
        if (replicas.isEmpty()) {
            return failure.actual("there is no such topic");
        }
        return replicas.equals(List.of(3))
                ? pass("one partition, three replicas")
                : failure.actual("partitions: {0}, replication factor: {1}", replicas.size(), replicas.get(0));
    }

    private static Verdict predictions(Evidence evidence) {
        for (Case each : CASES) {
            long lost = evidence.phase(each.outage().phase()).get(Scenario.LOST.of(each.topic()));
            require(
                    each.loses() == (lost > 0),
                    "the staged outage for {0} did not have its usual effect",
                    each.question().id());
            Verdict verdict = each.question()
                    .answer(evidence)
                    .compare(
                            each.loses(),
                            "{0} of {1} records were lost: {2}",
                            lost,
                            each.outage().records(),
                            each.explanation());
            if (verdict.outcome() != Verdict.Outcome.PASS) {
                return verdict;
            }
        }
        return pass("all four outages went as you predicted");
    }

    private static Verdict survives(Evidence evidence) {
        Note<Long> note = Scenario.LOST.of(Topic.LEARNERS);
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
