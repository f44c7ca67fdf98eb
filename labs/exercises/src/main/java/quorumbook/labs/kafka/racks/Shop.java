package quorumbook.labs.kafka.racks;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.ProducerRecord;
import quorumbook.labs.Bench;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.labs.cluster.Trouble;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Load;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.observe.MetadataLog;
import quorumbook.labs.probe.ReplicaProbe;
import quorumbook.labs.probe.TopicProbe;

/** Creates the badly placed topics and a producer that writes to them, and reads their state after the learner's changes. */
final class Shop {
    static final List<String> APPLICATION_TOPICS = List.of("orders", "payments");
    static final List<String> TOPICS = List.of("orders", "payments", "__consumer_offsets");
    static final NodeId BROKER_TO_RETIRE = NodeId.kafka(3);
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The nodes that are not running, except the retired broker if it is stopped. */
    static final Note<List<String>> DOWN = Note.words("not running", " ");

    static final Note<Boolean> IS_STOPPED = Note.flag("kafka3 is stopped");
    static final Note<String> TOPIC_ID = Note.text("the id of ");
    static final Note<Long> MIN_INSYNC_REPLICAS = Note.number("min.insync.replicas of ");
    static final Note<Long> LOST = Note.number("acknowledged records that are gone");

    private Shop() {}

    static void setUp(Bench bench) throws Exception {
        // Resetting a cluster for reuse would keep Kafka's internal topics, with their replicas wherever the learner
        // has moved them.
        bench.forbidClusterReuse();
        Map<String, String> minimum = Map.of("min.insync.replicas", "2");
        Topics.createOn(bench, "orders", Map.of(0, List.of(1, 2, 3), 1, List.of(4, 1, 2)), minimum);
        Topics.createOn(bench, "payments", Map.of(0, List.of(2, 4), 1, List.of(5, 3)), minimum);
        // Kafka would create this topic for the first consumer, on brokers that differ when a submission is replayed.
        Topics.createOn(bench, "__consumer_offsets", Map.of(0, List.of(3, 4, 5)), Map.of("cleanup.policy", "compact"));
        new ReplicaProbe(bench).await(TOPICS, TIMEOUT, "get its leaders", ReplicaProbe::isFullyInSync);
        for (String topic : TOPICS) {
            Event.TopicSeen seen = TopicProbe.current(bench, topic);
            bench.note(TOPIC_ID.of(topic).event(seen.at(), seen.id()));
        }
        var producer = Topics.producer(
                bench, Map.of("max.block.ms", 3_000, "request.timeout.ms", 3_000, "delivery.timeout.ms", 6_000));
        Load.start(
                bench,
                () -> producer.close(Duration.ZERO),
                number -> producer.send(order(number)).get());
        if (!Eventually.holds(TIMEOUT, () -> Load.of(bench).acknowledged() >= 4)) {
            throw new Trouble("The lab's producer could not write. /reset tries again.");
        }
    }

    /** The records are written to the four partitions in turn. */
    private static ProducerRecord<String, String> order(long number) {
        int turn = (int) (number % 4);
        return new ProducerRecord<>(APPLICATION_TOPICS.get(turn / 2), turn % 2, "key-" + number, "order-" + number);
    }

    static boolean isReassignmentRunning(Bench bench) throws ExecutionException, InterruptedException {
        return !bench.admin().listPartitionReassignments().reassignments().get().isEmpty();
    }

    static void read(Trial trial) throws Exception {
        Bench bench = trial.bench();
        boolean isStopped = trial.cluster().condition(BROKER_TO_RETIRE) == Condition.STOPPED;
        List<NodeId> down = trial.cluster().spec().nodes().stream()
                .map(NodeSpec::id)
                .filter(node -> trial.cluster().condition(node) != Condition.RUNNING
                        && !(isStopped && node.equals(BROKER_TO_RETIRE)))
                .toList();
        for (NodeId node : down) {
            if (trial.cluster().condition(node) == Condition.DIED) {
                throw new ClusterException(Message.of("{0} ended although nobody asked it to", node));
            }
        }
        trial.note(IS_STOPPED, isStopped);
        trial.note(DOWN, down.stream().map(NodeId::toString).toList());
        Load.of(bench).totals(bench.clock().instant()).forEach(bench::note);
        if (down.isEmpty()) {
            if (!Eventually.holds(TIMEOUT, () -> !isReassignmentRunning(bench))) {
                throw new ClusterException(
                        "Partitions are still being moved, and kafka-reassign-partitions --list shows them. A move needs its new brokers running, and a throttle that is high enough.");
            }
            if (!MetadataLog.isKnownTo(
                    isStopped ? List.of(1, 2, 4, 5) : List.of(1, 2, 3, 4, 5), bench.admin(), TIMEOUT)) {
                throw new ClusterException("Not all brokers answer yet. /await waits for them.");
            }
            readTopics(trial);
        }
    }

    private static void readTopics(Trial trial) throws Exception {
        Bench bench = trial.bench();
        long deleted = 0;
        for (String topic : TOPICS) {
            Event.TopicSeen seen = TopicProbe.topic(bench.admin(), topic, bench.clock());
            bench.note(seen);
            new ReplicaProbe(bench).partitions(topic).forEach(bench::note);
            if (APPLICATION_TOPICS.contains(topic) && !seen.partitions().isEmpty()) {
                trial.note(MIN_INSYNC_REPLICAS.of(topic), Long.parseLong(TopicProbe.minimum(bench.admin(), topic)));
                new ReplicaProbe(bench).await(List.of(topic), TIMEOUT, "get its leaders", any -> true);
                deleted += sum(TopicProbe.starts(bench.admin(), seen));
            }
        }
        trial.note(LOST, deleted);
    }

    /**
     * Counts lost records by the end offsets, since the producer may have written for hours. A new leader whose ISR is below the minimum
     * may not report an end offset.
     */
    static long missingRecords(Bench bench) throws ExecutionException, InterruptedException {
        long missing = Load.of(bench).acknowledged();
        for (String topic : APPLICATION_TOPICS) {
            missing -= sum(TopicProbe.ends(bench.admin(), TopicProbe.topic(bench.admin(), topic, bench.clock())));
        }
        return Math.max(0, missing);
    }

    private static long sum(Map<?, Long> offsets) {
        return offsets.values().stream().mapToLong(Long::longValue).sum();
    }
}
