package quorumbook.labs.kafka.listeners;

import static quorumbook.labs.kit.Verdicts.pass;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Patience;
import quorumbook.labs.Verdict;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.EditableSettings;
import quorumbook.labs.cluster.Endpoint;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.LastStep;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Replication;
import quorumbook.labs.kit.ServerConfig;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Verdicts;
import quorumbook.labs.observe.wire.BrokerConnection;

/** The exercise in which one of two brokers advertises the other's address: metadata requests succeed, but half of the writes fail. */
public final class Listeners extends Exercise {
    private static final List<NodeId> BROKERS = List.of(NodeId.kafka(1), NodeId.kafka(2));
    private static final Note<List<String>> NODES_DOWN = Note.words("not running", ", ");
    private static final Note<List<String>> FAILED_PARTITIONS = Note.words("partitions without a write", ", ");
    private static final Note<String> TOPIC_AT_FIRST = Note.text("the topic at first");
    private static final Note<String> TOPIC_NOW = Note.text("the topic now");
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final int WRITE_MILLIS = 6000;

    public Listeners() {
        // kafka2 is a spare broker, which the setup starts later, so that it has the wrong address from its first
        // start.
        super(named("kafka/listeners")
                .on(KRaft.combined(1).withSpareBrokers(1))
                .given(draw -> draw.word("topic", "events-"))
                .setUp(Listeners::setUp)
                .experiment(Listeners::script));
    }

    @Override
    public EditableSettings editableSettings() {
        return EditableSettings.KAFKA;
    }

    private static void setUp(Bench bench) throws Exception {
        String topic = bench.given().value("topic");
        new ServerConfig(bench, NodeId.kafka(2)).set("advertised.listeners", "CLIENT://127.0.0.1:{kafka1.port}");
        bench.cluster().start(NodeId.kafka(2));
        awaitMetadata(bench, topic, any -> true);
        Topics.createOn(bench, topic, Map.of(0, List.of(1), 1, List.of(2)), Map.of());
        var created = awaitMetadata(
                bench, topic, observed -> !observed.partitionMetadata().isEmpty());
        bench.note(TOPIC_AT_FIRST.event(bench.clock().instant(), identity(created)));
    }

    private static void script(Trial trial) throws Exception {
        List<String> down = Replication.nodesDown(trial.bench());
        trial.note(NODES_DOWN, down);
        if (down.isEmpty()) {
            trial.phase("the brokers start");
            var topic = awaitMetadata(trial.bench(), trial.given("topic"), any -> true);
            trial.note(TOPIC_NOW, identity(topic));
            trial.phase("a producer writes to each partition");
            write(trial);
        }
    }

    private static void write(Trial trial) throws InterruptedException {
        Patience patience = trial.bench().patience();
        List<String> failed = new ArrayList<>();
        var producer = Topics.producer(
                trial.bench(),
                Map.of(
                        "max.block.ms",
                        WRITE_MILLIS,
                        "request.timeout.ms",
                        WRITE_MILLIS / 2,
                        "delivery.timeout.ms",
                        WRITE_MILLIS,
                        // With the following setting enabled, one wrong address would close all connections, and any
                        // write could fail.
                        "metadata.cluster.check.enable",
                        false));
        try {
            for (int partition = 0; partition < BROKERS.size(); partition++) {
                var sent = producer.send(new ProducerRecord<>(trial.given("topic"), partition, "lab", "test"));
                patience.holds(START_TIMEOUT, sent::isDone);
                try {
                    sent.get();
                } catch (ExecutionException e) {
                    failed.add(Integer.toString(partition));
                }
            }
        } finally {
            producer.close(Duration.ZERO);
        }
        trial.note(FAILED_PARTITIONS, failed, Optional.of(patience.waited()).filter(any -> !failed.isEmpty()));
    }

    /**
     * Waits until each broker lists both brokers and the topic meets the condition. The brokers are queried directly, since an admin client
     * would use the advertised addresses.
     */
    private static MetadataResponse.TopicMetadata awaitMetadata(
            Bench bench, String topic, Predicate<MetadataResponse.TopicMetadata> condition)
            throws InterruptedException {
        var observed = Eventually.look(
                START_TIMEOUT,
                Duration.ofMillis(100),
                () -> {
                    List<MetadataResponse> replies = new ArrayList<>();
                    for (NodeId broker : BROKERS) {
                        Endpoint address = bench.cluster().client(broker);
                        try (var connection =
                                new BrokerConnection(address.host(), address.port(), Duration.ofSeconds(3))) {
                            replies.add((MetadataResponse)
                                    connection.send(new MetadataRequest.Builder(List.of(topic), false).build()));
                        }
                    }
                    return replies;
                },
                replies -> replies.stream()
                        .allMatch(reply -> reply.brokers().size() == BROKERS.size()
                                && reply.topicMetadata().stream().allMatch(condition)));
        if (!observed.satisfied()) {
            throw new ClusterException("The two brokers have not both registered. Look at /cluster and /logs.");
        }
        return observed.value().get(0).topicMetadata().iterator().next();
    }

    /** The topic's id, and the preferred leaders of its first two partitions. Additional partitions or replicas are ignored. */
    private static String identity(MetadataResponse.TopicMetadata topic) {
        return topic.topicId() + " "
                + topic.partitionMetadata().stream()
                        .sorted(Comparator.comparingInt(MetadataResponse.PartitionMetadata::partition))
                        .limit(BROKERS.size())
                        .map(partition -> partition.replicaIds.get(0))
                        .toList();
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit().lastStep(Listeners::applyCorrectedFile, "both-partitions-take-writes"));
    }

    /** Restarts kafka2 if the learner has corrected its file, because a broker reads its configuration only when it starts. */
    private static boolean applyCorrectedFile(Bench bench) {
        NodeId broker = NodeId.kafka(2);
        boolean isCorrected = new ServerConfig(bench, broker)
                .get("advertised.listeners")
                .orElse("")
                .matches("CLIENT://(127\\.0\\.0\\.1|localhost):\\{kafka2\\.port}");
        if (isCorrected && bench.cluster().condition(broker) == Condition.RUNNING) {
            bench.cluster().stop(broker);
        }
        return isCorrected && LastStep.startServers(bench);
    }

    @Override
    public List<Check> checks() {
        return List.of(
                check(
                                "both-partitions-take-writes",
                                "a producer can write to both partitions",
                                Listeners::judgeWritable)
                        .onFailure("A new producer could not write to every partition.")
                        .onFailure("both brokers run", "Not all brokers are running."),
                safety(
                                "topic-is-kept",
                                "the topic is kept, with each partition on its broker",
                                Listeners::judgeTopicKept)
                        .onFailure("The topic was deleted, or a partition was moved."));
    }

    private static Verdict judgeWritable(Evidence evidence) {
        List<String> down = evidence.get(NODES_DOWN);
        if (!down.isEmpty()) {
            return evidence.expected("both brokers run").see("/cluster").actual("not running: {0}", down);
        }
        List<String> failed = evidence.get(FAILED_PARTITIONS);
        return failed.isEmpty()
                ? pass("both writes were acknowledged")
                : evidence.expected("a new producer's write to each partition is acknowledged")
                        .see("kafka-cluster list-endpoints")
                        .at(FAILED_PARTITIONS)
                        .actual("it got the metadata, but could not write to these partitions: {0}", failed);
    }

    private static Verdict judgeTopicKept(Evidence evidence) {
        if (!evidence.get(NODES_DOWN).isEmpty()) {
            return Verdicts.skipped("a broker is not running");
        }
        return evidence.get(TOPIC_NOW).equals(evidence.get(TOPIC_AT_FIRST))
                ? pass("it has the same id and the same brokers")
                : evidence.expected("the original topic has partition 0 on kafka1, and partition 1 on kafka2")
                        .see("kafka-topics --describe --topic {0}", evidence.given("topic"))
                        .needsReset()
                        .actual("the topic was deleted, or a partition was moved");
    }
}
