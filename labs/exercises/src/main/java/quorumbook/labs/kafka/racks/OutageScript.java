package quorumbook.labs.kafka.racks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import quorumbook.labs.Bench;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Trouble;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.TopicService;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.probe.ReplicaProbe;

/**
 * Kills the running brokers of rack a, and writes to every partition. Testing rack a is enough: the other racks have one broker each, so no
 * rack has more of a partition's three replicas than rack a.
 */
final class OutageScript {
    static final String PHASE = "rack a fails";
    static final Note<List<String>> BLOCKED_PARTITIONS = Note.words("partitions that refuse writes", " ");

    private OutageScript() {}

    static void run(Trial trial) throws Exception {
        ReplicaProbe probe = new ReplicaProbe(trial.bench());
        probe.await(Shop.APPLICATION_TOPICS, Shop.TIMEOUT, "get all replicas in sync", ReplicaProbe::isFullyInSync);
        trial.phase(PHASE);
        trial.during(
                new Fault.Crash(NodeId.kafka(1)),
                () -> trial.during(new Fault.Crash(NodeId.kafka(2)), () -> write(trial, probe)));
    }

    private static List<Integer> survivors(Event.PartitionSeen partition) {
        return partition.replicas().stream()
                .map(Event.Replica::broker)
                .filter(broker -> broker > 3)
                .sorted()
                .toList();
    }

    private static void write(Trial trial, ReplicaProbe probe) throws Exception {
        List<Event.PartitionSeen> partitions = probe.await(
                Shop.APPLICATION_TOPICS,
                Shop.TIMEOUT,
                "get its leaders",
                each -> ReplicaProbe.inSync(each).equals(survivors(each)));
        List<String> blocked = new ArrayList<>();
        try (var producer = TopicService.producer(trial.bench())) {
            for (Event.PartitionSeen partition : partitions) {
                trial.bench().note(partition);
                var result = Eventually.look(
                        Shop.TIMEOUT,
                        Duration.ofMillis(200),
                        () -> accepts(trial.bench(), producer, partition),
                        any -> true);
                if (!result.satisfied()) {
                    throw new Trouble(Message.of(
                            "The lab could not write to topic {0}: {1}.",
                            partition.topic(), result.failure().orElseThrow()));
                }
                if (!result.value()) {
                    blocked.add(name(partition));
                }
            }
        }
        trial.note(BLOCKED_PARTITIONS, blocked);
        if (blocked.isEmpty()) {
            trial.note(Shop.LOST, Shop.missingRecords(trial.bench()));
        }
    }

    /** Whether the partition accepts a write. Throws for a failure that the replica placement does not explain, such as a slow broker. */
    private static boolean accepts(Bench bench, Producer<String, String> producer, Event.PartitionSeen partition)
            throws ExecutionException, InterruptedException {
        try {
            producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), "lab", "test"))
                    .get();
            return true;
        } catch (ExecutionException e) {
            long minimum = Shop.MIN_INSYNC_REPLICAS
                    .of(partition.topic())
                    .in(bench.history())
                    .orElseThrow();
            if (e.getCause() instanceof NotEnoughReplicasException
                    && survivors(partition).size() < minimum) {
                return false;
            }
            throw e;
        }
    }

    static String name(Event.PartitionSeen partition) {
        return partition.topic() + "-" + partition.partition();
    }
}
