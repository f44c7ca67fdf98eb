package quorumbook.labs.reset;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.labs.observe.MetadataLog;
import quorumbook.labs.reset.Reset.NotEmptyException;

/**
 * Removes the topics, groups, open transactions, settings and quotas that a learner created. Kafka's internal topics stay.
 */
final class KafkaCleaner {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final int REHEARSALS = 3;
    private static final String LATEST = "quorumbook-reset";
    private static final Set<String> KAFKAS_OWN =
            Set.of("__consumer_offsets", "__transaction_state", "__share_group_state", "__cluster_metadata");

    private KafkaCleaner() {}

    /** @param faulted whether anything was done to a server: then each broker has to show that it replicates again */
    static List<String> make(Admin admin, Cluster cluster, boolean faulted)
            throws ExecutionException, InterruptedException, NotEmptyException {
        Set<Integer> brokers = brokers(cluster);
        awaitEveryBroker(admin, brokers);
        abortTransactions(admin);
        var groups = admin.listGroups().all();
        Set<String> topics = faulted ? Set.of() : topicsKnownToAll(admin, brokers);
        dropGroups(admin, groups.get());
        if (topics.isEmpty()) {
            // This also makes a topic to delete: the proof below needs one more change.
            letEveryBrokerCatchUp(admin, brokers);
            topics = topics(admin);
        }
        Levels levels = Levels.of(admin, brokers);
        var quotas = admin.describeClientQuotas(ClientQuotaFilter.all()).entities();
        dropGroupSettings(admin);
        dropTopics(admin, topics);
        dropQuotas(admin, quotas.get());
        // A broker tells of a change before it acts on it. Once it tells of ours, it has acted on all of the learner's.
        awaitMetadata(admin, brokers);
        Settings settings = Settings.of(admin, brokers);
        proveNoReplicas(admin, brokers);
        levels.proveUntouched();
        settings.drop(PATIENCE);
        return List.of(
                "no broker of " + brokers.size() + " holds a replica of a topic of the learner's",
                "no groups, no open transactions, no quotas, no changed settings, features or loggers");
    }

    /** Asks what {@link #make} asks, for nothing but the practice: a new broker takes ten times as long over its settings. */
    static void rehearse(Admin admin, Cluster cluster) {
        Set<Integer> brokers = brokers(cluster);
        for (int i = 0; i < REHEARSALS; i++) {
            Settings.of(admin, brokers);
            Levels.of(admin, brokers);
            admin.listGroups();
            admin.listTransactions();
            admin.describeClientQuotas(ClientQuotaFilter.all());
            admin.describeLogDirs(brokers);
            admin.describeMetadataQuorum();
        }
    }

    private static Set<Integer> brokers(Cluster cluster) {
        return cluster.spec().nodes().stream()
                .filter(node -> node.id().kind() == NodeId.Kind.KAFKA)
                .map(NodeSpec::serverId)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * One that was started a moment ago is let in only when the controller has given up the process before. Whoever is asked
     * for groups until then does not know of those that it keeps, and to ask it itself takes as long as an answer may.
     */
    private static void awaitEveryBroker(Admin admin, Set<Integer> brokers)
            throws InterruptedException, NotEmptyException {
        boolean there = Eventually.holds(
                PATIENCE,
                () -> admin.describeCluster().nodes().get().stream()
                        .map(Node::id)
                        .collect(Collectors.toSet())
                        .containsAll(brokers));
        if (!there) {
            throw new NotEmptyException("a broker was not back after " + PATIENCE.toSeconds() + " s");
        }
    }

    /**
     * An open transaction would outlive its topics, and the offsets that it holds would block the next group of that name. Kafka
     * cannot delete a transactional id, so the id stays listed.
     */
    private static void abortTransactions(Admin admin)
            throws ExecutionException, InterruptedException, NotEmptyException {
        ListTransactionsOptions ongoing = new ListTransactionsOptions().filterStates(Set.of(TransactionState.ONGOING));
        // If its cached metadata lacks a restarted broker, the client (4.4.0) fails with "Unexpected key set".
        Eventually.Sight<Collection<TransactionListing>> listed = Eventually.look(
                PATIENCE, () -> admin.listTransactions(ongoing).all().get(), any -> true);
        if (!listed.satisfied()) {
            throw new NotEmptyException(
                    "the transactions could not be listed: " + listed.failure().orElseThrow());
        }
        List<String> ids =
                listed.value().stream().map(TransactionListing::transactionalId).toList();
        if (!ids.isEmpty()) {
            // The coordinator grants the new epoch only after it has written the abort markers.
            admin.fenceProducers(ids).all().get();
        }
    }

    private static void dropGroups(Admin admin, Collection<GroupListing> groups)
            throws ExecutionException, InterruptedException {
        List<String> ids = groups.stream().map(GroupListing::groupId).toList();
        if (!ids.isEmpty()) {
            // A group that still has a living member refuses: then the cluster is not clean, and the exception says so.
            admin.deleteConsumerGroups(ids).all().get();
        }
    }

    /**
     * A topic made a moment ago may be unknown yet to the broker that lists the topics. Metadata is one log: a broker with a
     * replica of a topic made now has heard of all before it. One that was down a moment ago is there again once it is in
     * sync.
     */
    private static void letEveryBrokerCatchUp(Admin admin, Set<Integer> brokers)
            throws ExecutionException, InterruptedException, NotEmptyException {
        NewTopic latest = new NewTopic(LATEST, Map.of(0, List.copyOf(brokers)));
        admin.createTopics(List.of(latest)).all().get();
        boolean caughtUp = Eventually.holds(
                PATIENCE, () -> holders(admin, brokers).containsAll(brokers) && inSync(admin) == brokers.size());
        if (!caughtUp) {
            throw new NotEmptyException(
                    "a broker did not take part in a new topic after " + PATIENCE.toSeconds() + " s");
        }
    }

    private static Set<Integer> holders(Admin admin, Set<Integer> brokers)
            throws ExecutionException, InterruptedException {
        return admin.describeLogDirs(brokers).allDescriptions().get().entrySet().stream()
                .filter(broker -> broker.getValue().values().stream()
                        .flatMap(folder -> folder.replicaInfos().keySet().stream())
                        .anyMatch(partition -> partition.topic().equals(LATEST)))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private static int inSync(Admin admin) throws ExecutionException, InterruptedException {
        return Objects.requireNonNull(admin.describeTopics(List.of(LATEST))
                        .allTopicNames()
                        .get()
                        .get(LATEST))
                .partitions()
                .get(0)
                .isr()
                .size();
    }

    private static void awaitMetadata(Admin admin, Set<Integer> brokers)
            throws InterruptedException, NotEmptyException {
        if (!MetadataLog.isKnownTo(brokers, admin, PATIENCE)) {
            throw new NotEmptyException(
                    "a broker had not heard of the last change after " + PATIENCE.toSeconds() + " s");
        }
    }

    static Set<String> topicsKnownToAll(Admin admin, Cluster cluster)
            throws ExecutionException, InterruptedException, NotEmptyException {
        return topicsKnownToAll(admin, brokers(cluster));
    }

    private static Set<String> topicsKnownToAll(Admin admin, Set<Integer> brokers)
            throws ExecutionException, InterruptedException, NotEmptyException {
        awaitMetadata(admin, brokers);
        return topics(admin);
    }

    private static Set<String> topics(Admin admin) throws ExecutionException, InterruptedException {
        return admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get().stream()
                .filter(topic -> !KAFKAS_OWN.contains(topic))
                .collect(Collectors.toSet());
    }

    static void dropTopics(Admin admin, Set<String> learners) throws ExecutionException, InterruptedException {
        dropTopicSettings(admin, learners);
        for (KafkaFuture<Void> deletion :
                admin.deleteTopics(learners).topicNameValues().values()) {
            try {
                deletion.get();
            } catch (ExecutionException e) {
                // The broker that listed it has not heard of its end.
                if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
                    throw e;
                }
            }
        }
    }

    /**
     * A restarted broker that replays a topic's creation and deletion together keeps its settings (Kafka 4.3.1,
     * ConfigurationsDelta), and applies them to the next topic of that name. It does replay their explicit removal.
     */
    private static void dropTopicSettings(Admin admin, Set<String> topics)
            throws ExecutionException, InterruptedException {
        List<ConfigResource> resources = topics.stream()
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                .toList();
        dropSettings(admin, resources, ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG);
    }

    /** They outlive their group, and can exist without one. */
    private static void dropGroupSettings(Admin admin) throws ExecutionException, InterruptedException {
        Collection<ConfigResource> groups = admin.listConfigResources(
                        Set.of(ConfigResource.Type.GROUP), new ListConfigResourcesOptions())
                .all()
                .get();
        dropSettings(admin, groups, ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG);
    }

    private static void dropSettings(Admin admin, Collection<ConfigResource> resources, ConfigEntry.ConfigSource source)
            throws ExecutionException, InterruptedException {
        for (var described : admin.describeConfigs(resources).values().entrySet()) {
            try {
                List<AlterConfigOp> removals = described.getValue().get().entries().stream()
                        .filter(entry -> entry.source() == source)
                        .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.DELETE))
                        .toList();
                if (!removals.isEmpty()) {
                    admin.incrementalAlterConfigs(Map.of(described.getKey(), removals))
                            .all()
                            .get();
                }
            } catch (ExecutionException e) {
                // A topic is gone already, or its deletion fails for the same reason.
                if (described.getKey().type() != ConfigResource.Type.TOPIC) {
                    throw e;
                }
            }
        }
    }

    private static void dropQuotas(Admin admin, Map<ClientQuotaEntity, Map<String, Double>> quotas)
            throws ExecutionException, InterruptedException {
        if (quotas.isEmpty()) {
            return;
        }
        admin.alterClientQuotas(quotas.entrySet().stream()
                        .map(quota -> new ClientQuotaAlteration(
                                quota.getKey(),
                                quota.getValue().keySet().stream()
                                        .map(name -> new ClientQuotaAlteration.Op(name, null))
                                        .toList()))
                        .toList())
                .all()
                .get();
    }

    /** Each broker answers for its own disk: a deleted topic has left it only when this broker has heard of it. */
    static void proveNoReplicas(Admin admin, Set<Integer> brokers) throws InterruptedException, NotEmptyException {
        Eventually.Sight<Set<String>> left = Eventually.look(PATIENCE, () -> replicas(admin, brokers), Set::isEmpty);
        if (!left.satisfied()) {
            throw new NotEmptyException(left.last()
                    .map(topics -> "replicas left of " + String.join(", ", topics))
                    .orElse("a broker did not say what it holds"));
        }
    }

    private static Set<String> replicas(Admin admin, Set<Integer> brokers)
            throws ExecutionException, InterruptedException {
        Set<String> topics = new TreeSet<>();
        for (Map<String, LogDirDescription> folders :
                admin.describeLogDirs(brokers).allDescriptions().get().values()) {
            folders.values()
                    .forEach(folder -> folder.replicaInfos().keySet().stream()
                            .map(partition -> partition.topic())
                            .filter(topic -> !KAFKAS_OWN.contains(topic))
                            .forEach(topics::add));
        }
        return topics;
    }
}
