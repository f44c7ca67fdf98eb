package quorumbook.repl.workbook.audit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import quorumbook.agent.trace.SendLog;
import quorumbook.labs.Attempt;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.Endpoint;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.kit.Message;
import quorumbook.labs.observe.BrokerMetadata;
import quorumbook.labs.observe.PartitionSight;

/**
 * The records of a topic.
 *
 * @param positions where the records with each {@linkplain SendLog#fingerprint fingerprint} are, each as {@code PARTITION:OFFSET}
 */
public record StoredRecords(Map<String, List<String>> positions) {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(2);

    /** Reads all that the partitions' leaders have now. */
    public static StoredRecords read(Attempt attempt, String topic) throws CannotTell, InterruptedException {
        Map<TopicPartition, Long> ends = logEnds(attempt.cluster(), topic);
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                attempt.cluster().bootstrapServers(),
                "request.timeout.ms",
                (int) QUERY_TIMEOUT.toMillis(),
                "default.api.timeout.ms",
                (int) TIMEOUT.toMillis(),
                "fetch.max.wait.ms",
                100,
                "allow.auto.create.topics",
                false);
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            requireNoCompaction(attempt.bench().admin(), topic);
            consumer.assign(ends.keySet());
            consumer.seekToBeginning(ends.keySet());
            if (ends.keySet().stream().anyMatch(partition -> consumer.position(partition) > 0)) {
                throw new CannotTell(
                        "The topic's oldest records have been deleted, so a missing record need not be lost.");
            }
            return readUpTo(ends, consumer);
        } catch (InterruptException e) {
            throw new InterruptedException();
        } catch (KafkaException | ExecutionException e) {
            throw new CannotTell(Message.of("The topic cannot be read: {0}", String.valueOf(e.getMessage())));
        }
    }

    private static StoredRecords readUpTo(Map<TopicPartition, Long> ends, KafkaConsumer<byte[], byte[]> consumer)
            throws CannotTell {
        Map<String, List<String>> positions = new HashMap<>();
        long lastProgress = System.nanoTime();
        while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
            for (ConsumerRecord<byte[], byte[]> stored : consumer.poll(Duration.ofMillis(200))) {
                positions
                        .computeIfAbsent(SendLog.fingerprint(stored.key(), stored.value()), any -> new ArrayList<>(1))
                        .add(stored.partition() + ":" + stored.offset());
                lastProgress = System.nanoTime();
            }
            if (System.nanoTime() - lastProgress > TIMEOUT.toNanos()) {
                throw new CannotTell(
                        "A leader has records above its high watermark, which no consumer can read yet. Bring the replicas back, and try again.");
            }
        }
        return new StoredRecords(positions);
    }

    /** The log end of each partition's leader. Waits for elections. */
    private static Map<TopicPartition, Long> logEnds(Cluster cluster, String topic)
            throws CannotTell, InterruptedException {
        Map<Integer, Endpoint> brokers = new HashMap<>();
        cluster.conditions().forEach((node, condition) -> {
            if (node.kind() == NodeId.Kind.KAFKA && condition == Condition.RUNNING) {
                brokers.put(node.number(), cluster.client(node));
            }
        });
        Eventually.Sight<List<PartitionSight>> seen = Eventually.look(
                TIMEOUT,
                () -> BrokerMetadata.latest(brokers.values(), broker -> BrokerMetadata.of(broker, topic, QUERY_TIMEOUT))
                        .withOffsets(brokers, QUERY_TIMEOUT),
                partitions -> partitions.stream()
                        .allMatch(partition -> logEnd(partition).isPresent()));
        if (!seen.satisfied()) {
            throw new CannotTell("A partition has no leader that answers. Bring the brokers back, and try again.");
        }
        if (seen.value().isEmpty()) {
            throw new CannotTell(Message.of("No running broker knows the topic {0}.", topic));
        }
        Map<TopicPartition, Long> ends = new HashMap<>();
        seen.value()
                .forEach(partition -> ends.put(
                        new TopicPartition(topic, partition.partition()),
                        logEnd(partition).orElseThrow()));
        if (ends.values().stream().mapToLong(end -> end).sum() > 2L * SendLog.MAX_SENDS) {
            throw new CannotTell(Message.of("The topic has more than {0} records.", 2 * SendLog.MAX_SENDS));
        }
        return ends;
    }

    private static OptionalLong logEnd(PartitionSight partition) {
        return partition.replicas().stream()
                .filter(partition::isLedBy)
                .flatMapToLong(leader -> leader.logEnd().stream())
                .findFirst();
    }

    private static void requireNoCompaction(Admin admin, String topic)
            throws CannotTell, ExecutionException, InterruptedException {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        Config config = Objects.requireNonNull(
                admin.describeConfigs(List.of(resource)).all().get().get(resource));
        if (config.get(TopicConfig.CLEANUP_POLICY_CONFIG).value().contains(TopicConfig.CLEANUP_POLICY_COMPACT)) {
            throw new CannotTell("The topic is compacted, so a missing record need not be lost.");
        }
    }
}
