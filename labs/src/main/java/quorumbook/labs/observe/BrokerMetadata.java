package quorumbook.labs.observe;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import quorumbook.labs.cluster.Endpoint;

/**
 * The partitions of all topics except Kafka's own, as one chosen broker knows them. An admin client picks the broker itself, and
 * waits for its whole request timeout if it picks a paused one.
 */
public record BrokerMetadata(List<Partition> partitions) {
    /** Brokers from 3.0 to 4.x understand it. */
    private static final short VERSION = 11;

    /** Brokers are given by their {@code node.id}. */
    public record Partition(
            TopicPartition id, OptionalInt leader, int leaderEpoch, List<Integer> replicas, List<Integer> isr) {}

    public static BrokerMetadata of(Endpoint broker, Duration timeout) throws IOException {
        try (Socket socket = new Socket()) {
            int millis = (int) timeout.toMillis();
            socket.connect(new InetSocketAddress(broker.host(), broker.port()), millis);
            socket.setSoTimeout(millis);
            MetadataResponse response = (MetadataResponse) ReplicaOffsets.asked(
                    socket,
                    ApiKeys.METADATA,
                    MetadataRequest.Builder.allTopics().build(VERSION));
            return new BrokerMetadata(response.topicMetadata().stream()
                    .filter(topic -> !topic.isInternal())
                    .flatMap(topic -> topic.partitionMetadata().stream())
                    .sorted(Comparator.comparing(MetadataResponse.PartitionMetadata::topic)
                            .thenComparingInt(MetadataResponse.PartitionMetadata::partition))
                    .map(each -> new Partition(
                            each.topicPartition,
                            each.leaderId.map(OptionalInt::of).orElse(OptionalInt.empty()),
                            each.leaderEpoch.orElse(-1),
                            each.replicaIds,
                            each.inSyncReplicaIds))
                    .toList());
        }
    }

    public BrokerMetadata only(TopicPartition id) {
        return new BrokerMetadata(
                partitions.stream().filter(each -> each.id().equals(id)).toList());
    }

    /** Adds the offsets of the replicas on these brokers, which are given by {@code node.id}. */
    public List<PartitionSight> withOffsets(Map<Integer, Endpoint> brokers, Duration timeout) {
        Map<Integer, Map<TopicPartition, ReplicaOffsets>> offsets = new HashMap<>();
        brokers.forEach((broker, endpoint) -> {
            List<TopicPartition> held = partitions.stream()
                    .filter(each -> each.replicas().contains(broker))
                    .map(Partition::id)
                    .toList();
            offsets.put(broker, held.isEmpty() ? Map.of() : ReplicaOffsets.of(endpoint, held, timeout));
        });
        List<PartitionSight> sights = new ArrayList<>();
        for (Partition each : partitions) {
            List<ReplicaSight> replicas = new ArrayList<>();
            for (int broker : each.replicas()) {
                ReplicaOffsets own =
                        offsets.getOrDefault(broker, Map.of()).getOrDefault(each.id(), ReplicaOffsets.UNKNOWN);
                replicas.add(new ReplicaSight(broker, each.isr().contains(broker), own.logEnd(), own.highWatermark()));
            }
            sights.add(new PartitionSight(each.id().topic(), each.id().partition(), each.leader(), replicas));
        }
        return sights;
    }
}
