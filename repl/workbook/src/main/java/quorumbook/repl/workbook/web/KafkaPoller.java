package quorumbook.repl.workbook.web;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.config.ConfigResource;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.observe.PartitionLook;
import quorumbook.labs.observe.replica.Discard;
import quorumbook.repl.attempt.SessionReplicas;

/** Queries the brokers for partitions, their minimum ISR and committed offsets. It only reads, and joins no consumer group. */
final class KafkaPoller {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final Duration READING_BUDGET = Duration.ofMillis(200);
    private static final int MAX_NAME = 80;

    private final Cluster cluster;
    private final Recording recording;
    private Optional<Admin> admin = Optional.empty();
    private List<Discard> reportedDiscards = List.of();

    KafkaPoller(Cluster cluster, Recording recording) {
        this.cluster = cluster;
        this.recording = recording;
    }

    void pollPartitions(SessionReplicas replicas) {
        Instant requestedAt = Instant.now();
        replicas.read(any -> true, READING_BUDGET).ifPresent(poll -> recording.replicasRead(poll, requestedAt));
        List<Discard> discards = replicas.discardedRecords();
        discards.stream()
                .filter(each -> !reportedDiscards.contains(each))
                .forEach(each -> recording.note(each.at(), Caption.Kind.FAULT, each.sentence()));
        reportedDiscards = discards;
    }

    void pollMinInSync(Observation observation) throws ExecutionException, InterruptedException {
        List<ConfigResource> topics = recording.topics().stream()
                .sorted()
                .limit(Partitions.MAX_SHOWN)
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                .toList();
        if (topics.isEmpty()
                || PartitionLook.runningBrokers(cluster, observation).isEmpty()) {
            return;
        }
        Instant requestedAt = Instant.now();
        Map<String, Integer> byTopic = new HashMap<>();
        admin().describeConfigs(topics)
                .all()
                .get()
                .forEach((topic, settings) -> byTopic.put(
                        topic.name(),
                        Integer.valueOf(settings.get("min.insync.replicas").value())));
        recording.minInSyncRead(byTopic, requestedAt);
    }

    void pollGroups(Observation observation) throws ExecutionException, InterruptedException {
        if (PartitionLook.runningBrokers(cluster, observation).isEmpty()) {
            return;
        }
        Instant requestedAt = Instant.now();
        Admin client = admin();
        // List the groups first, because querying a group that does not exist would create the topic
        // __consumer_offsets.
        Map<String, ListConsumerGroupOffsetsSpec> groups = client.listGroups().all().get().stream()
                .filter(group -> !group.type().equals(Optional.of(GroupType.SHARE)))
                .collect(Collectors.toMap(
                        GroupListing::groupId, any -> new ListConsumerGroupOffsetsSpec(), (one, same) -> one));
        List<GroupOffset> offsets = new ArrayList<>();
        client.listConsumerGroupOffsets(groups)
                .all()
                .get()
                .forEach((group, byPartition) -> byPartition.forEach((partition, committed) -> {
                    if (committed != null) {
                        offsets.add(new GroupOffset(
                                DisplayText.of(group, MAX_NAME), partition.toString(), committed.offset()));
                    }
                }));
        offsets.sort(Comparator.comparing(GroupOffset::partition).thenComparing(GroupOffset::group));
        recording.groupsRead(List.copyOf(offsets), requestedAt);
    }

    private synchronized Admin admin() {
        if (admin.isEmpty()) {
            admin = Optional.of(Admin.create(Map.of(
                    "bootstrap.servers",
                    cluster.bootstrapServers(),
                    "client.id",
                    "quorumbook-web",
                    "request.timeout.ms",
                    (int) TIMEOUT.toMillis(),
                    "default.api.timeout.ms",
                    (int) TIMEOUT.toMillis(),
                    "reconnect.backoff.ms",
                    250,
                    "reconnect.backoff.max.ms",
                    500,
                    "metadata.max.age.ms",
                    2_000,
                    "enable.metrics.push",
                    false)));
        }
        return admin.get();
    }

    /** Closes the connections to the brokers. The next poll opens new ones. */
    synchronized void disconnect() {
        // The timeout is not zero, because close would then wait for the client's thread without a limit.
        admin.ifPresent(client -> client.close(Duration.ofMillis(200)));
        admin = Optional.empty();
    }
}
