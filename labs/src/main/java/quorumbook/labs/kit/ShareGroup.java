package quorumbook.labs.kit;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.ShareMemberDescription;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.ShareGroupHeartbeatRequest;
import org.slf4j.LoggerFactory;
import quorumbook.labs.Bench;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Endpoint;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.observe.wire.BrokerConnection;

/** The broker's side of a share group. A {@link WorkerGroup} with the same id follows its workers. */
public final class ShareGroup {
    /** The shortest that a broker allows by default. */
    public static final Duration LOCK_DURATION = Duration.ofSeconds(15);

    private static final Duration BROKER_TIMEOUT = Duration.ofSeconds(30);

    private final Admin admin;
    private final String id;

    private ShareGroup(Admin admin, String id) {
        this.admin = admin;
        this.id = id;
    }

    /** Makes the broker create {@code __share_group_state}, so that the learner's first consumer does not wait for it. */
    public static void prepare(Bench bench) throws IOException, InterruptedException {
        WorkerGroup.prepare(bench);
        Endpoint broker = bench.cluster().client(NodeId.kafka(1));
        var question = new FindCoordinatorRequestData()
                .setKeyType(FindCoordinatorRequest.CoordinatorType.SHARE.id())
                .setCoordinatorKeys(List.of("quorumbook:" + Uuid.ONE_UUID + ":0"));
        try (var connection = new BrokerConnection(broker.host(), broker.port(), BROKER_TIMEOUT)) {
            connection.send(new FindCoordinatorRequest.Builder(question).build());
        }
    }

    /** Sets the group to start at the beginning of its topics. Members that are left when the trial ends are removed. */
    public static ShareGroup create(Trial trial, String id) throws ExecutionException, InterruptedException {
        ConfigResource settings = new ConfigResource(ConfigResource.Type.GROUP, id);
        KafkaConfigs.set(trial.bench(), settings, "share.auto.offset.reset", "earliest");
        KafkaConfigs.set(trial.bench(), settings, "share.record.lock.duration.ms", LOCK_DURATION.toMillis());
        ShareGroup group = new ShareGroup(trial.bench().admin(), id);
        trial.closeAtEnd(group::removeMembers);
        return group;
    }

    /** Waits until the broker has no record of that partition left to deliver, or until {@code excused} holds. */
    public void awaitNoLag(WorkerGroup workers, TopicPartition partition, Duration timeout, BooleanSupplier excused)
            throws InterruptedException {
        workers.await(
                "the lag",
                "0",
                timeout,
                () -> Eventually.holds(WorkerGroup.POLL_INTERVAL, excused::getAsBoolean)
                        ? "0"
                        : lag(partition).map(String::valueOf).orElse("the share group has acknowledged no record"));
    }

    /** Empty before the first acknowledgement. After simultaneous ones, it can be too high until the next. */
    public Optional<Long> lag(TopicPartition partition) throws ExecutionException, InterruptedException {
        var offsets = admin.listShareGroupOffsets(Map.of(id, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(id)
                .get();
        return Optional.ofNullable(offsets.get(partition)).flatMap(SharePartitionOffsetInfo::lag);
    }

    /** A group with members cannot be deleted, and the admin client cannot remove them. */
    private void removeMembers() throws InterruptedException {
        try {
            ShareGroupDescription group = Objects.requireNonNull(
                    admin.describeShareGroups(List.of(id)).all().get().get(id));
            try (var connection = new BrokerConnection(
                    group.coordinator().host(), group.coordinator().port(), BROKER_TIMEOUT)) {
                for (ShareMemberDescription member : group.members()) {
                    var leave = new ShareGroupHeartbeatRequestData()
                            .setGroupId(id)
                            .setMemberId(member.consumerId())
                            .setMemberEpoch(ShareGroupHeartbeatRequest.LEAVE_GROUP_MEMBER_EPOCH);
                    connection.send(new ShareGroupHeartbeatRequest.Builder(leave).build());
                }
            }
        } catch (ExecutionException | IOException e) {
            LoggerFactory.getLogger(ShareGroup.class)
                    .debug("Share group {} does not exist, or keeps its members.", id, e);
        }
    }
}
