package quorumbook.labs.kafka.uncleanelection;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import quorumbook.labs.Bench;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Trouble;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.Faults;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Replication;
import quorumbook.labs.observe.MetadataLog;
import quorumbook.labs.probe.PartitionProbe;
import quorumbook.labs.probe.TopicProbe;
import quorumbook.labs.workload.KafkaSender;

/** Takes the two topics offline, and reads their state after the learner's recovery. */
final class OfflineTopics {
    static final int ACKNOWLEDGED = 10;
    static final Note<List<String>> DOWN = Note.words("nodes down", " ");
    static final Note<List<String>> UNCLEAN_ENABLED = Note.words("unclean election enabled for", ", ");

    private static final Note<Long> OFFLINE_EPOCH = Note.number("leader epoch while offline");
    private static final List<Integer> BROKERS = List.of(1, 2, 3);
    private static final NodeId LEADER = NodeId.kafka(1);

    // kafka2 precedes kafka3 in the replica list and has fewer records, so electing it shows that the controller does
    // not compare logs.
    static final int RECORDS_ON_KAFKA2 = 4;
    private static final int RECORDS_ON_KAFKA3 = 8;

    private final Bench bench;
    private final PartitionProbe clicks;
    private final List<PartitionProbe> bothPartitions;

    OfflineTopics(Bench bench) {
        this.bench = bench;
        this.clicks = new PartitionProbe(bench, bench.given().value("clicks"));
        this.bothPartitions =
                List.of(clicks, new PartitionProbe(bench, bench.given().value("payments")));
    }

    void setUp() throws Exception {
        for (PartitionProbe partition : bothPartitions) {
            Replication.createTopic(bench, partition.topic(), BROKERS, 1);
        }
        try (KafkaSender producer = Replication.producer(bench, LEADER, "all")) {
            write(producer, 0, RECORDS_ON_KAFKA2);
            Faults.during(new Fault.Pause(NodeId.kafka(2)), bench.cluster(), bench.journal(), () -> {
                write(producer, RECORDS_ON_KAFKA2, RECORDS_ON_KAFKA3);
                return Faults.during(new Fault.Pause(NodeId.kafka(3)), bench.cluster(), bench.journal(), () -> {
                    write(producer, RECORDS_ON_KAFKA3, ACKNOWLEDGED);
                    // Record the logs before the kill, because the live page and the timeline draw a dead broker's log
                    // as it was last observed.
                    for (PartitionProbe partition : bothPartitions) {
                        bench.note(partition.awaitLogEnd(ACKNOWLEDGED));
                    }
                    Replication.inflict(bench, new Fault.Crash(LEADER));
                    return true;
                });
            });
        }
        for (PartitionProbe partition : bothPartitions) {
            bench.note(
                    partition.await("go offline", observed -> observed.leader().isEmpty()));
        }
        if (!Eventually.holds(Duration.ofSeconds(30), this::areRunningBrokersElectable)) {
            throw new Trouble("kafka2 and kafka3 did not return to the cluster within 30 s.");
        }
        long epoch = clicks.current().orElseThrow().leaderEpoch();
        bench.journal().note(at -> OFFLINE_EPOCH.event(at, epoch));
    }

    /** Waits for the ISR to shrink before it writes: a follower that was just paused still has a fetch open, and would get the records. */
    private void write(KafkaSender producer, int from, int to) throws InterruptedException {
        for (PartitionProbe partition : bothPartitions) {
            partition.awaitLogEnd(from);
            Replication.write(producer, partition.topic(), to - from);
        }
    }

    /** Whether the unfenced brokers, among which the controller elects, are exactly the running brokers. That lags by some seconds. */
    private boolean areRunningBrokersElectable() throws ExecutionException, InterruptedException {
        Set<NodeId> unfenced = bench.admin().describeCluster().nodes().get().stream()
                .map(node -> NodeId.kafka(node.id()))
                .collect(Collectors.toSet());
        return BROKERS.stream()
                .map(NodeId::kafka)
                .allMatch(node -> unfenced.contains(node) == (bench.cluster().condition(node) == Condition.RUNNING));
    }

    /** Whether the clicks topic still has its leader epoch from the setup. Every election raises it, even if the winner has died since. */
    boolean isBeforeElection() throws InterruptedException {
        return clicks.current()
                .map(observed -> (long) observed.leaderEpoch())
                .equals(OFFLINE_EPOCH.in(bench.history()));
    }

    /** While kafka1 is down, a topic without a leader also counts as settled, because it cannot change by itself. */
    boolean isAtRest() throws IOException, ExecutionException, InterruptedException {
        boolean isOldLeaderDown = bench.cluster().condition(LEADER) != Condition.RUNNING;
        for (PartitionProbe partition : bothPartitions) {
            if (!partition.isSettled()
                    && !(isOldLeaderDown
                            && partition.current().orElseThrow().leader().isEmpty())) {
                return false;
            }
        }
        return areRunningBrokersElectable();
    }

    List<Event> inspect() throws ExecutionException, InterruptedException {
        List<String> down = Replication.nodesDown(bench);
        List<Event> observed = new ArrayList<>(List.of(DOWN.event(bench.clock().instant(), down)));
        List<String> uncleanEnabledFor = new ArrayList<>();
        MetadataLog.isKnownToAll(bench.admin(), Duration.ofSeconds(2));
        for (PartitionProbe partition : bothPartitions) {
            Optional<Event.PartitionSeen> found = partition.current();
            if (found.isEmpty()) {
                observed.add(new Event.LogSeen(bench.clock().instant(), partition.topic(), List.of()));
                continue;
            }
            if (down.isEmpty()) {
                observed.add(partition.awaitFullyReplicated());
                observed.add(TopicProbe.log(bench, partition.topic()));
            }
            if (isUncleanEnabled(new ConfigResource(ConfigResource.Type.TOPIC, partition.topic()))) {
                uncleanEnabledFor.add(partition.topic());
            }
        }
        if (isUncleanEnabled(new ConfigResource(ConfigResource.Type.BROKER, ""))) {
            uncleanEnabledFor.add("the cluster-wide default");
        }
        observed.add(UNCLEAN_ENABLED.event(bench.clock().instant(), uncleanEnabledFor));
        return observed;
    }

    private boolean isUncleanEnabled(ConfigResource resource) throws ExecutionException, InterruptedException {
        return bench.admin().describeConfigs(List.of(resource)).all().get().values().stream()
                .flatMap(config -> config.entries().stream())
                .anyMatch(entry -> entry.name().equals(TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG)
                        && Boolean.parseBoolean(entry.value()));
    }
}
