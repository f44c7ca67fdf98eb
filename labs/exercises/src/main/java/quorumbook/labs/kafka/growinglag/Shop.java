package quorumbook.labs.kafka.growinglag;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import quorumbook.labs.Bench;
import quorumbook.labs.kit.Application;
import quorumbook.labs.kit.ApplicationLog;
import quorumbook.labs.kit.TopicService;

/** The application: each round writes one order to each partition, and bills all orders that its consumer group can read. */
final class Shop implements Application.Client {
    static final int PARTITIONS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(50);

    private final Bench bench;
    private final String topic;
    private final Map<String, RecordMetadata> unbilled = new HashMap<>();

    /** Billed but uncommitted orders. At-least-once delivery allows reading them again, so that is not the learner's mistake. */
    private final Set<String> uncommitted = new HashSet<>();

    private final Set<String> committed = new HashSet<>();
    private final Set<String> billedTwice = new HashSet<>();
    private Optional<KafkaConsumer<String, String>> consumer = Optional.empty();
    private int orders;

    Shop(Bench bench) {
        this.bench = bench;
        this.topic = bench.given().value("topic");
    }

    List<RecordMetadata> unbilled() {
        return List.copyOf(unbilled.values());
    }

    long billedTwice() {
        return billedTwice.size();
    }

    /** Writes the orders from before the incident, and commits them as billed. */
    void writeEarlierOrders(int perPartition) throws ExecutionException, InterruptedException {
        placeOrders(perPartition);
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            offsets.put(new TopicPartition(topic, partition), new OffsetAndMetadata(perPartition));
        }
        bench.admin()
                .alterConsumerGroupOffsets(bench.given().value("group"), offsets)
                .all()
                .get();
        committed.addAll(unbilled.keySet());
        unbilled.clear();
    }

    void placeOrders(int perPartition) throws ExecutionException, InterruptedException {
        try (KafkaProducer<String, String> producer = TopicService.producer(bench)) {
            for (int each = 0; each < perPartition * PARTITIONS; each++) {
                orders++;
                String order = "order-" + orders + " cents=" + (500 + orders * 37 % 900);
                unbilled.put(
                        order,
                        producer.send(new ProducerRecord<>(topic, each % PARTITIONS, null, order))
                                .get());
            }
        }
    }

    @Override
    public void round(ApplicationLog log) throws ExecutionException, InterruptedException, TimeoutException {
        placeOrders(1);
        KafkaConsumer<String, String> reader = consumer.orElseGet(this::connect);
        consumer = Optional.of(reader);
        // A partition that was paused at an error is tried again in each round.
        reader.resume(reader.assignment());
        try {
            billAll(reader, log);
        } catch (NoOffsetForPartitionException e) {
            log.error(e.toString());
        }
        reader.commitSync();
        committed.addAll(uncommitted);
        uncommitted.clear();
    }

    private void billAll(KafkaConsumer<String, String> reader, ApplicationLog log) throws TimeoutException {
        Instant deadline = bench.clock().instant().plus(TIMEOUT);
        do {
            if (bench.clock().instant().isAfter(deadline)) {
                throw new TimeoutException("The consumer has not reached the end of " + topic);
            }
            try {
                ConsumerRecords<String, String> records = reader.poll(POLL);
                records.partitions().forEach(partition -> bill(reader, partition, records.records(partition), log));
            } catch (OffsetOutOfRangeException e) {
                log.error(e.toString());
                reader.pause(e.partitions());
            }
        } while (!hasReadAll(reader));
    }

    /** Whether each partition is paused or read to its end offset, which with {@code read_committed} is the last stable offset. */
    private static boolean hasReadAll(KafkaConsumer<String, String> reader) {
        return !reader.assignment().isEmpty()
                && reader.endOffsets(reader.assignment()).entrySet().stream()
                        .allMatch(end -> reader.paused().contains(end.getKey())
                                || reader.position(end.getKey()) >= end.getValue());
    }

    private void bill(
            KafkaConsumer<String, String> reader,
            TopicPartition partition,
            List<ConsumerRecord<String, String>> records,
            ApplicationLog log) {
        for (ConsumerRecord<String, String> record : records) {
            String order = String.valueOf(record.value());
            String position = partition + " at offset " + record.offset();
            try {
                log.info("Billed " + Long.parseLong(order.substring(order.indexOf('=') + 1)) + " cents from "
                        + position);
            } catch (NumberFormatException e) {
                log.error("Cannot bill " + position + ", will retry: " + e);
                reader.seek(partition, record.offset());
                reader.pause(List.of(partition));
                return;
            }
            if (committed.contains(order)) {
                billedTwice.add(order);
            } else if (unbilled.remove(order) != null) {
                uncommitted.add(order);
            }
        }
    }

    private KafkaConsumer<String, String> connect() {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                bench.cluster().bootstrapServers(),
                "group.id",
                bench.given().value("group"),
                "client.id",
                Application.NAME,
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "none",
                "enable.auto.commit",
                false,
                "session.timeout.ms",
                6_000,
                "heartbeat.interval.ms",
                1_000,
                "fetch.max.wait.ms",
                (int) POLL.toMillis(),
                "default.api.timeout.ms",
                (int) TIMEOUT.toMillis());
        var reader = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        reader.subscribe(List.of(topic));
        return reader;
    }

    @Override
    public void disconnect() {
        consumer.ifPresent(reader -> reader.close(CloseOptions.timeout(Duration.ofSeconds(5))));
        consumer = Optional.empty();
    }
}
