package quorumbook.labs.kafka.consumergroups;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import quorumbook.labs.io.DaemonThreads;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.WorkerGroup;

/** The topic of one case, and the trial's producer for it. A value such as {@code c42-p3-7} is at offset 7 of partition 3. */
final class ClickTopic {
    static final int PARTITIONS = 6;

    /** The delay between writes. It is far shorter than the interval at which a program might commit on a timer. */
    private static final Duration INTERVAL = Duration.ofMillis(25);

    /** Stays below the limit on recorded reports, because the trial must record a report for each record. */
    private static final int MAX_RECORDS = Worker.MAX_REPORTS * 3 / 4;

    private final String topic;
    private final String valuePrefix;
    private final KafkaProducer<String, String> producer;

    // Guarded by this.
    private final List<String> values = new ArrayList<>();
    private final List<Future<RecordMetadata>> sends = new ArrayList<>();

    ClickTopic(Case run) throws Exception {
        this.topic = Topics.fresh(run, "case", PARTITIONS);
        this.valuePrefix = "c" + (10 + run.random().nextInt(90));
        this.producer = Topics.producer(run.bench(), Map.of("enable.metrics.push", false));
        run.closeAtEnd(() -> producer.close(Duration.ZERO));
    }

    /**
     * The partition of the record with this index. Records alternate between the halves of the partitions that two members usually own, so
     * one of two consecutive records is in a partition that moves in a rebalance.
     */
    static int partitionOf(int index) {
        return index % 2 * (PARTITIONS / 2) + index % PARTITIONS / 2;
    }

    String topic() {
        return topic;
    }

    synchronized List<String> values() {
        return List.copyOf(values);
    }

    /** Writes {@code count} records to the partitions in turn, and returns their values once all records so far are acknowledged. */
    synchronized List<String> append(int count) throws Exception {
        send(count);
        for (Future<RecordMetadata> send : sends) {
            send.get(Worker.CALL_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
        return List.copyOf(values.subList(values.size() - count, values.size()));
    }

    /**
     * Writes records during the action, but only as fast as the group processes them. On a slow machine, a backlog would make the batches
     * so long that a program that commits on a timer would commit after each batch, and pass.
     */
    void keepWritingDuring(WorkerGroup group, Trial.Action action) throws Exception {
        ScheduledExecutorService timer = DaemonThreads.scheduler("quorumbook-clicks", 1);
        Future<?> writing = timer.scheduleWithFixedDelay(
                () -> send(values().size() < MAX_RECORDS && group.hasProcessed(values()) ? 2 : 0),
                0,
                INTERVAL.toMillis(),
                TimeUnit.MILLISECONDS);
        try {
            action.run();
        } finally {
            writing.cancel(false);
            timer.shutdown();
        }
    }

    private synchronized void send(int count) {
        for (int sent = 0; sent < count; sent++) {
            int partition = partitionOf(values.size());
            String value = valuePrefix + "-p" + partition + "-" + values.size() / PARTITIONS;
            sends.add(producer.send(new ProducerRecord<>(topic, partition, "visitor", value)));
            values.add(value);
        }
    }
}
