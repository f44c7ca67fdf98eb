package quorumbook.labs.kafka.kraftquorum;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import quorumbook.labs.Bench;
import quorumbook.labs.CleanUp;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Trouble;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Replication;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.probe.PartitionProbe;
import quorumbook.labs.probe.TopicProbe;
import quorumbook.labs.workload.KafkaSender;

/** Kills the active controller, then its successor, then a partition's leader, and restarts all three. */
final class QuorumScript {
    static final String TWO_LEFT = "two controllers are left";
    static final String ONE_LEFT = "one controller is left";

    static final Note<List<String>> VOTERS = Note.words("voters", " ");
    static final Note<Boolean> CREATED = Note.flag("a topic could be created");
    static final Note<Boolean> WRITTEN_AND_READ = Note.flag("a record could be written and read");
    static final Note<Boolean> LEADER_CHANGED = Note.flag("the partition got a new leader");

    private static final Duration TIMEOUT = Duration.ofSeconds(45);
    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final int REQUEST_MILLIS = 2_000;

    /** How long to wait for a new partition leader. An active controller would fence the dead broker after its session timeout of 4 s. */
    private static final Duration FAILOVER_TIMEOUT = Duration.ofSeconds(5);

    private final Trial trial;
    private final Bench bench;
    private final Admin admin;
    private final PartitionProbe partition;
    private int epochWithoutQuorum;

    QuorumScript(Trial trial) {
        this.trial = trial;
        this.bench = trial.bench();
        this.admin = bench.admin();
        this.partition = new PartitionProbe(bench, "check-" + trial.number() + "-with-two");
    }

    void recordVoters() throws InterruptedException {
        trial.note(
                VOTERS,
                awaitQuorum(any -> true).voters().stream()
                        .map(voter -> Integer.toString(voter.replicaId()))
                        .sorted()
                        .toList());
    }

    void run() throws Exception {
        QuorumInfo first = awaitQuorum(any -> true);
        trial.phase(TWO_LEFT);
        trial.during(new Fault.Crash(recordActiveController(first)), () -> {
            recordActiveController(awaitQuorum(quorum -> quorum.leaderEpoch() > first.leaderEpoch()));
            trial.note(CREATED, Eventually.holds(TIMEOUT, () -> create(partition.topic())));
            Event.PartitionSeen before = partition.awaitFullyReplicated();
            epochWithoutQuorum = before.leaderEpoch();
            // Query the quorum again, since a busy machine may have caused another election.
            NodeId active = controller(awaitQuorum(any -> true));
            trial.phase(ONE_LEFT);
            trial.during(
                    new Fault.Crash(active),
                    () -> runWithoutQuorum(before.leader().orElseThrow()));
        });
        trial.phase("all nodes come back");
        CleanUp.afterVerdict(bench, this::awaitRecovery);
    }

    private void awaitRecovery() throws InterruptedException {
        recordActiveController(awaitQuorum(any -> true));
        // The ISR from before the crash still lists every replica, so first wait for the election that the broker's
        // restart causes.
        partition.await("get a new leader", seen -> seen.leaderEpoch() > epochWithoutQuorum);
        bench.note(partition.awaitFullyReplicated());
    }

    private void runWithoutQuorum(int leader) throws Exception {
        NodeId broker = NodeId.kafka(leader);
        try (KafkaSender producer = Replication.producer(bench, broker, "all")) {
            trial.note(CREATED, create("check-" + trial.number() + "-with-one"));
            Replication.write(producer, partition.topic(), 1);
        }
        TopicPartition id = new TopicPartition(partition.topic(), 0);
        List<Event.LogEntry> read = TopicProbe.logFrom(
                Map.of(id, 0L), trial.cluster().client(broker).toString(), Map.of(id, 1L));
        trial.note(WRITTEN_AND_READ, !read.isEmpty());
        trial.during(new Fault.Crash(broker), () -> {
            Eventually.Sight<Event.PartitionSeen> result = Eventually.look(
                    FAILOVER_TIMEOUT,
                    INTERVAL,
                    () -> partition.current().orElseThrow(),
                    seen -> !seen.leader().equals(OptionalInt.of(leader)));
            bench.note(result.last().orElseThrow(() -> new Trouble("The surviving broker did not answer.")));
            trial.note(LEADER_CHANGED, result.satisfied());
        });
    }

    /** Creates the topic, or returns false on a timeout. A timed-out request may still take effect, so an existing topic is a success. */
    private boolean create(String topic) throws ExecutionException, InterruptedException {
        try {
            admin.createTopics(
                            List.of(new NewTopic(topic, Map.of(0, List.of(1, 2)))),
                            new CreateTopicsOptions().timeoutMs(REQUEST_MILLIS))
                    .all()
                    .get();
            return true;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TimeoutException || e.getCause() instanceof TopicExistsException) {
                return e.getCause() instanceof TopicExistsException;
            }
            throw e;
        }
    }

    private QuorumInfo awaitQuorum(Predicate<QuorumInfo> condition) throws InterruptedException {
        Eventually.Sight<QuorumInfo> result = Eventually.look(
                TIMEOUT,
                INTERVAL,
                () -> admin.describeMetadataQuorum(new DescribeMetadataQuorumOptions().timeoutMs(REQUEST_MILLIS))
                        .quorumInfo()
                        .get(),
                condition);
        if (!result.satisfied()) {
            throw new Trouble(Message.of("The controllers did not elect a leader within {0} s.", TIMEOUT.toSeconds()));
        }
        return result.value();
    }

    private NodeId recordActiveController(QuorumInfo quorum) {
        NodeId active = controller(quorum);
        trial.record(at -> new Event.Led(at, "controller", active, quorum.leaderEpoch()));
        return active;
    }

    private NodeId controller(QuorumInfo quorum) {
        return trial.cluster().spec().nodes().stream()
                .filter(node -> node.serverId() == quorum.leaderId())
                .findFirst()
                .orElseThrow()
                .id();
    }
}
