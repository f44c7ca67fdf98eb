package quorumbook.labs.kafka.addabroker;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.unknownThen;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.ServerSettings;
import quorumbook.labs.cluster.Verb;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Actions;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Deadline;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Load;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Replication;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.observe.MetadataLog;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.probe.ReplicaProbe;
import quorumbook.labs.probe.TopicProbe;

/** The learner starts a fourth broker and moves a share of the partitions to it, while a producer writes. */
public final class AddABroker extends Exercise {
    static final int BROKERS = 4;
    private static final int PARTITIONS = 8;
    private static final int REPLICAS = 2;
    private static final NodeId NEW_BROKER = NodeId.kafka(BROKERS);
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Question<Long> AUTOMATICALLY_MOVED_REPLICAS = new Question<>(
            "replicas-at-first",
            "You start kafka4. How many of the 16 replicas does Kafka move to it automatically?",
            AnswerType.number());
    private static final Map<String, Object> PRODUCER_SETTINGS = Map.of(
            "enable.metrics.push",
            false,
            "linger.ms",
            0,
            "max.block.ms",
            3_000,
            "request.timeout.ms",
            3_000,
            "delivery.timeout.ms",
            6_000);
    private static final Note<List<String>> DOWN = Note.words("brokers down", " ");
    private static final Note<String> TOPIC_ID = Note.text("topic id");

    public AddABroker() {
        super(named("kafka/add-a-broker")
                // Automatic rebalancing would move leaders after five minutes at the prompt, but never in the shorter
                // run of a submission.
                .on(KRaft.combined(3)
                        .withSpareBrokers(1)
                        .with(ServerSettings.DEFAULT.with("auto.leader.rebalance.enable", false)))
                .given(draw -> draw.word("orders", "orders-"))
                .setUp(AddABroker::setUp)
                .asks(AUTOMATICALLY_MOVED_REPLICAS)
                .inspect(AddABroker::inspect));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(4, "replicas-are-balanced")
                .shares(2, "leaders-are-balanced")
                .independent("topic-was-kept", "replicas-are-balanced", "leaders-are-balanced", "throttle-was-removed")
                .onlyWith("topic-was-kept", "replicas-are-balanced", "leaders-are-balanced")
                .onlyWith("throttle-was-removed", "replicas-are-balanced", "leaders-are-balanced")
                .part(
                        "replicas-are-balanced",
                        e -> Placement.replicas(e.all(Event.PartitionSeen.class))
                                        .get(BROKERS - 1)
                                > 0));
    }

    private static void setUp(Bench bench) throws Exception {
        String topic = bench.given().value("orders");
        Map<Integer, List<Integer>> replicas = new TreeMap<>();
        IntStream.range(0, PARTITIONS)
                .forEach(partition -> replicas.put(partition, List.of(partition % 3 + 1, (partition + 1) % 3 + 1)));
        Topics.createOn(bench, topic, replicas, Map.of());
        new ReplicaProbe(bench).await(List.of(topic), TIMEOUT, "get its leaders", ReplicaProbe::isFullyInSync);
        String id = TopicProbe.current(bench, topic).id();
        bench.journal().note(at -> TOPIC_ID.event(at, id));
        var producer = Topics.producer(bench, PRODUCER_SETTINGS);
        Load.start(
                bench,
                () -> producer.close(Duration.ZERO),
                number -> producer.send(
                                new ProducerRecord<>(topic, (int) (number % PARTITIONS), "key", "order " + number))
                        .get());
    }

    @Override
    public boolean isAtRest(Bench bench) throws ExecutionException, InterruptedException {
        return Placement.movingPartitionCount(bench.admin()) == 0 && MetadataLog.isKnownToAll(bench.admin(), TIMEOUT);
    }

    private static List<Event> inspect(Bench bench) throws ExecutionException, InterruptedException {
        String topic = bench.given().value("orders");
        ReplicaProbe probe = new ReplicaProbe(bench);
        List<String> down = Replication.brokersDown(bench);
        List<Event> events = new ArrayList<>(List.of(DOWN.event(bench.clock().instant(), down)));
        if (down.isEmpty()) {
            Eventually.holds(TIMEOUT, () -> Placement.movingPartitionCount(bench.admin()) == 0);
            if (!MetadataLog.isKnownTo(List.of(1, 2, 3, BROKERS), bench.admin(), TIMEOUT)) {
                throw new ClusterException("Not all four brokers answer yet. /await waits for them.");
            }
            Event.TopicSeen current = TopicProbe.current(bench, topic);
            events.add(current);
            events.add(Placement.MOVING.event(current.at(), Placement.movingPartitionCount(bench.admin())));
            events.addAll(probe.partitions(topic));
            if (!current.partitions().isEmpty()) {
                events.add(Placement.THROTTLED.event(current.at(), Placement.throttledResources(bench.admin(), topic)));
            }
        }
        events.addAll(Load.of(bench).totals(bench.clock().instant()));
        return events;
    }

    @Override
    public List<String> measurements(History history) {
        List<String> lines = new ArrayList<>(Load.describe(history));
        List<Event.PartitionSeen> partitions = history.all(Event.PartitionSeen.class);
        if (!partitions.isEmpty()) {
            lines.add(Message.of(
                    "kafka1 to kafka4 have {0} replicas, and lead {1} partitions.",
                    Placement.replicas(partitions), Placement.leaders(partitions)));
        }
        return lines;
    }

    @Override
    public Optional<String> reasonToReset(History history, Optional<Observation> settled) {
        Evidence evidence = Evidence.of(history);
        if (evidence.actions().nodes().stream().anyMatch(node -> !node.equals(NEW_BROKER))) {
            return Optional.of("kafka1, kafka2 and kafka3 have to run without interruption.");
        }
        return evidence.actions()
                .first()
                .filter(any ->
                        history.prediction(AUTOMATICALLY_MOVED_REPLICAS.id()).isEmpty())
                .map(start -> "You started kafka4 before you answered the question.");
    }

    @Override
    public boolean isInTime(History history, Event.Predicted answer) {
        return deadline(Evidence.of(history)).inTime().test(answer);
    }

    @Override
    public List<Check> checks() {
        String added = "broker-was-added";
        String kept = "topic-was-kept";
        String replicas = "replicas-are-balanced";
        return List.of(
                check("empty-start-was-predicted", "you predicted what a new broker gets", AddABroker::prediction),
                check(added, "kafka4 runs, and the other brokers were left running", AddABroker::brokerWasAdded)
                        .onFailure("kafka4 is not running.")
                        .onFailure(
                                "kafka1, kafka2 and kafka3 run without interruption",
                                "One of the first three brokers was interrupted."),
                check(kept, "the topic is the same, with 8 partitions of 2 replicas", AddABroker::topicWasKept)
                        .onFailure("The topic was removed, or its number of partitions or replicas has changed.")
                        .after(added),
                check(
                                replicas,
                                "each broker has 3 to 5 replicas",
                                e -> balanced(e, Message.of("replicas"), Placement::replicas, 4))
                        .onFailure("The replicas are spread unevenly over the brokers.")
                        .after(kept),
                check(
                                "leaders-are-balanced",
                                "each broker leads 1 to 3 partitions",
                                e -> balanced(e, Message.of("leaders"), Placement::leaders, 2))
                        .onFailure("The partition leaders are spread unevenly over the brokers.")
                        .after(replicas),
                check("throttle-was-removed", "no replication throttle is left", AddABroker::unthrottled)
                        .onFailure("A replication throttle is still set.")
                        .after(replicas));
    }

    /** Checks that no throttle is left. It advises {@code kafka-reassign-partitions --verify} only if the topic is still throttled. */
    private static Verdict unthrottled(Evidence evidence) {
        List<String> throttled = evidence.get(Placement.THROTTLED);
        if (throttled.isEmpty()) {
            return pass("no throttle");
        }
        return evidence.expected("no replication throttle")
                .see("kafka-configs --describe --entity-type brokers")
                .actual(
                        throttled.contains(evidence.given("orders"))
                                ? "still throttled: {0}. --verify removes the throttle once the move is complete"
                                : "the topic has no throttle, but a throttled rate is still set for {0}, on each broker or as the default of all (--entity-default). --verify leaves a default in place; kafka-configs --alter --delete-config removes it",
                        throttled);
    }

    private static Deadline deadline(Evidence evidence) {
        return Deadline.within(
                evidence.actions().on(NEW_BROKER).first().map(evidence::before).orElse(evidence), "kafka4 was started");
    }

    private static Verdict prediction(Evidence evidence) {
        Deadline deadline = deadline(evidence);
        Verdict inTime = deadline.metBy(evidence, AUTOMATICALLY_MOVED_REPLICAS);
        return inTime.outcome() == Verdict.Outcome.PASS
                ? AUTOMATICALLY_MOVED_REPLICAS
                        .answer(evidence, deadline)
                        .compare(0L, "it gets none: Kafka never moves an existing replica by itself")
                : inTime;
    }

    private static Verdict brokerWasAdded(Evidence evidence) {
        Actions onOthers = evidence.actions().where(done -> !Actions.node(done).equals(NEW_BROKER));
        if (!onOthers.all().isEmpty()) {
            return evidence.expected("kafka1, kafka2 and kafka3 run without interruption")
                    .at(onOthers.first().orElseThrow())
                    .needsReset()
                    .actual("{0}. A new broker needs no restart of the others", onOthers.descriptions());
        }
        List<String> down = evidence.get(DOWN);
        if (!evidence.actions().last().map(Actions::verb).map(Verb::bringsUp).orElse(false)) {
            return evidence.expected("kafka4 runs").see("/cluster").actual("it does not run");
        }
        return down.isEmpty()
                ? pass("four brokers run")
                : unknownThen("/reset", "{0} ended although nobody asked it to", down);
    }

    private static Verdict topicWasKept(Evidence evidence) {
        Event.TopicSeen topic = evidence.last(Event.TopicSeen.class);
        Failure failure = evidence.expected(
                        "the original topic {0}, with {1} partitions of {2} replicas",
                        topic.topic(), PARTITIONS, REPLICAS)
                .see("kafka-topics --describe --topic {0}", topic.topic())
                .at(topic);
        if (!topic.id().equals(evidence.get(TOPIC_ID))) {
            return failure.needsReset().actual("it was deleted, and its records with it");
        }
        if (evidence.get(Placement.MOVING) > 0) {
            return unknownThen(
                    "wait, or --execute again with --additional and a higher --throttle",
                    "partitions are still being moved");
        }
        List<Integer> replicas =
                topic.partitions().stream().map(Event.Partition::replicas).toList();
        return replicas.equals(Collections.nCopies(PARTITIONS, REPLICAS))
                ? pass("8 partitions of 2 replicas")
                : failure.actual("its partitions have {0} replicas", replicas);
    }

    private static Verdict balanced(
            Evidence evidence, String what, Function<List<Event.PartitionSeen>, List<Long>> count, int evenShare) {
        List<Event.PartitionSeen> partitions = evidence.all(Event.PartitionSeen.class);
        require(partitions.size() == PARTITIONS, "not every partition was seen");
        List<Long> counts = count.apply(partitions);
        return counts.stream().allMatch(each -> Math.abs(each - evenShare) <= 1)
                ? pass("{0} on kafka1 to kafka4: {1}", what, counts)
                : evidence.expected("{0} to {1} {2} on each broker", evenShare - 1, evenShare + 1, what)
                        .see("kafka-topics --describe --topic {0}", evidence.given("orders"))
                        .actual("kafka1 to kafka4 have {0}", counts);
    }
}
