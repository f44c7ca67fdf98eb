package quorumbook.repl.grading.queue;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import quorumbook.labs.await.Cause;

/** Sends the grading queue's admin requests to Kafka. Each method throws a {@link KafkaException} if its request fails or times out. */
public final class QueueAdmin implements AutoCloseable {
    static final String NEEDS_SHARE_GROUPS =
            "The queue needs Kafka 4.2 or newer, with share groups enabled (share.version=1). --queue embedded starts such a broker.";

    private static final Map<String, String> TOPIC_SETTINGS = Map.of(
            TopicConfig.CLEANUP_POLICY_CONFIG,
            TopicConfig.CLEANUP_POLICY_DELETE,
            TopicConfig.RETENTION_MS_CONFIG,
            Long.toString(Duration.ofDays(7).toMillis()),
            TopicConfig.RETENTION_BYTES_CONFIG,
            "-1",
            // Retention and timestamp checks then do not depend on the workers' clocks.
            TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG,
            "LogAppendTime",
            TopicConfig.MAX_MESSAGE_BYTES_CONFIG,
            Integer.toString(2 * Chunk.MAX_BYTES));

    private final Admin admin;
    private final String bootstrap;

    /**
     * The share group's progress, as the broker last stored it. A job is finished when it is accepted, rejected or at its delivery limit.
     *
     * @param finishedBelow all jobs with a lower offset are finished. This offset lags behind by one acknowledgement.
     * @param unfinished the number of unfinished jobs at or above that offset
     */
    public record Backlog(long finishedBelow, long unfinished) {}

    public QueueAdmin(QueueConnection connection) {
        admin = connection.admin();
        bootstrap = connection.bootstrap();
    }

    /** @throws QueueException if the cluster does not support share groups */
    public void requireShareGroups() throws InterruptedException {
        FinalizedVersionRange level = await(admin.describeFeatures().featureMetadata())
                .finalizedFeatures()
                .get("share.version");
        if (level == null || level.maxVersionLevel() < 1) {
            throw new QueueException("The cluster at " + bootstrap + " has no share groups. " + NEEDS_SHARE_GROUPS);
        }
    }

    /** The runs that have a topic of jobs, oldest first. */
    public List<RunTopics> runs() throws InterruptedException {
        return parse(await(admin.listTopics().names()), RunTopics.JOBS_PREFIX);
    }

    /** The runs that have a results topic. If topics are auto-created, a late worker can recreate the topic of a finished run. */
    public List<RunTopics> runsWithResults() throws InterruptedException {
        return parse(await(admin.listTopics().names()), RunTopics.RESULTS_PREFIX);
    }

    private static List<RunTopics> parse(Set<String> topics, String prefix) {
        return topics.stream()
                .flatMap(topic -> RunTopics.parse(topic, prefix).stream())
                .sorted(Comparator.comparingLong(RunTopics::started))
                .toList();
    }

    public void create(RunTopics run) throws InterruptedException {
        // Configure the group first, because with the default setting a joining worker would skip the jobs that are
        // already published.
        AlterConfigOp fromTheStart =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        await(admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.GROUP, RunTopics.GROUP), List.of(fromTheStart)))
                .all());
        await(admin.createTopics(names(run).stream()
                        .map(name -> new NewTopic(name, Optional.of(1), Optional.empty()).configs(TOPIC_SETTINGS))
                        .toList())
                .all());
    }

    /** Deletes the run's topics, and ignores those that do not exist. */
    public void delete(RunTopics run) throws InterruptedException {
        for (KafkaFuture<Void> deleted :
                admin.deleteTopics(names(run)).topicNameValues().values()) {
            try {
                await(deleted);
            } catch (UnknownTopicOrPartitionException e) {
                // The topic is already deleted.
            }
        }
    }

    private static List<String> names(RunTopics run) {
        return List.of(run.jobs().topic(), run.results().topic());
    }

    /** Empty until a worker has acknowledged the first job. */
    public Optional<Backlog> backlog(RunTopics run) throws InterruptedException {
        ListShareGroupOffsetsSpec wanted = new ListShareGroupOffsetsSpec().topicPartitions(List.of(run.jobs()));
        SharePartitionOffsetInfo offsets = await(admin.listShareGroupOffsets(Map.of(RunTopics.GROUP, wanted))
                        .partitionsToOffsetInfo(RunTopics.GROUP))
                .get(run.jobs());
        return offsets == null ? Optional.empty() : offsets.lag().map(lag -> new Backlog(offsets.startOffset(), lag));
    }

    /** The number of jobs that wait or are being judged. */
    public long unfinished(RunTopics run) throws InterruptedException {
        Optional<Backlog> backlog = backlog(run);
        return backlog.isPresent()
                ? backlog.get().unfinished()
                : await(admin.listOffsets(Map.of(run.jobs(), OffsetSpec.latest()))
                                .partitionResult(run.jobs()))
                        .offset();
    }

    /** Waits for a request of any Kafka client, and throws its failure without the ExecutionException around it. */
    public static <T> T await(Future<T> request) throws InterruptedException {
        try {
            return request.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException failure ? failure : new KafkaException(Cause.of(e));
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
