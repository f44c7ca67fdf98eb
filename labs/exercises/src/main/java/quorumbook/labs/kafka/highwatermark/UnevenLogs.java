package quorumbook.labs.kafka.highwatermark;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import quorumbook.labs.Bench;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Trouble;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Replication;
import quorumbook.labs.probe.PartitionProbe;
import quorumbook.labs.probe.TopicProbe;
import quorumbook.labs.workload.KafkaSender;

/** Gives the three replicas logs of different lengths, and reads them after the learner's failover. */
final class UnevenLogs {
    static final int RECORDS_ON_KAFKA1 = 12;
    static final int RECORDS_ON_KAFKA2 = 9;
    private static final int COMMITTED = 5;

    static final Note<List<String>> NODES_DOWN = Note.words("nodes down", " ");
    static final Note<Long> CONSUMED = Note.number("records that a consumer got");
    static final Note<Long> EPOCH_START = Note.number("start offset of kafka2's leader epoch");

    private static final NodeId LEADER = NodeId.kafka(1);

    private UnevenLogs() {}

    /**
     * Writes the uneven logs. With fewer in-sync replicas than min.insync.replicas the high watermark does not advance (KIP-966), so this
     * state lasts until the learner acts. kafka3 is killed and not paused: after an unclean shutdown it cannot become leader, so only
     * kafka2 can win the election.
     */
    static void setUp(Bench bench) throws ExecutionException, InterruptedException {
        String topic = bench.given().value("trades");
        PartitionProbe partition = Replication.createTopic(bench, topic, List.of(1, 2, 3), 3);
        try (KafkaSender acksAll = Replication.producer(bench, LEADER, "all");
                KafkaSender acksOne = Replication.producer(bench, LEADER, "1")) {
            Replication.write(acksAll, topic, COMMITTED);
            Replication.inflict(bench, new Fault.Crash(NodeId.kafka(3)));
            partition.awaitLogEnd(COMMITTED);
            Replication.write(acksOne, topic, RECORDS_ON_KAFKA2 - COMMITTED);
            bench.note(partition.awaitLogEnd(RECORDS_ON_KAFKA2));
            Replication.inflict(bench, new Fault.Pause(NodeId.kafka(2)));
            // By the time kafka2 has left the ISR, its last fetch has been answered, so the next records cannot reach
            // it.
            partition.awaitIsr();
            Replication.write(acksOne, topic, RECORDS_ON_KAFKA1 - RECORDS_ON_KAFKA2);
        }
        bench.note(partition.await(
                "keep its high watermark",
                observed -> PartitionProbe.highWatermark(observed).equals(OptionalLong.of(COMMITTED))));
        long consumed = consume(bench, new TopicPartition(topic, 0));
        bench.journal().note(at -> CONSUMED.event(at, consumed));
    }

    /** Returns how many records a consumer can read. The log is so small that one fetch returns all of them. */
    private static long consume(Bench bench, TopicPartition partition) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", bench.cluster().client(LEADER).toString(), "enable.metrics.push", false);
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        try {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            int count = consumer.poll(Duration.ofSeconds(30)).count();
            if (count == 0) {
                throw new Trouble(Message.of("The lab could not read topic {0} within 30 s.", partition.topic()));
            }
            return count;
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }

    static List<Event> inspect(Bench bench) throws ExecutionException, InterruptedException {
        List<String> down = Replication.nodesDown(bench);
        List<Event> observed =
                new ArrayList<>(List.of(NODES_DOWN.event(bench.clock().instant(), down)));
        if (!down.isEmpty()) {
            return observed;
        }
        PartitionProbe partition = new PartitionProbe(bench, bench.given().value("trades"));
        if (partition.current().isEmpty()) {
            observed.add(new Event.LogSeen(bench.clock().instant(), partition.topic(), List.of()));
            return observed;
        }
        observed.add(partition.awaitFullyReplicated());
        observed.add(TopicProbe.log(bench, partition.topic()));
        secondEpochStart(bench, partition.topic())
                .ifPresent(start -> observed.add(EPOCH_START.event(bench.clock().instant(), start)));
        return observed;
    }

    /** Reads kafka2's leader-epoch-checkpoint file, which has two header lines and then "epoch start-offset" for each leader epoch. */
    private static Optional<Long> secondEpochStart(Bench bench, String topic) {
        return bench.cluster().dataFile(NodeId.kafka(2), topic + "-0/leader-epoch-checkpoint").stream()
                .flatMap(file -> new String(file, UTF_8).lines().skip(3))
                .map(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
                .findFirst();
    }
}
