package quorumbook.labs.kafka.kraftmigration;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.AlterConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import quorumbook.labs.Bench;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Load;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.probe.ReplicaProbe;
import quorumbook.labs.probe.TopicProbe;

/** The data that must survive the migration: a topic, its setting, a group's offset, and the records of a running producer. */
final class Orders {
    static final String GROUP = "billing";
    static final long RETENTION_MILLIS = Duration.ofDays(30).toMillis();
    static final long OFFSET = 3;

    static final Note<Boolean> TOPIC_EXISTS = Note.flag("original topic exists");
    static final Note<Long> RETENTION = Note.number("retention.ms");
    static final Note<Long> COMMITTED = Note.number("committed offset");
    static final Note<Long> MISSING = Note.number("acknowledged records missing");

    private static final Note<String> TOPIC_ID = Note.text("topic id");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private Orders() {}

    static TopicPartition partition(Bench bench) {
        return new TopicPartition(bench.given().value("orders"), 0);
    }

    static void setUp(Bench bench) throws ExecutionException, InterruptedException {
        String topic = partition(bench).topic();
        Topics.createOn(
                bench, topic, Map.of(0, List.of(1, 2)), Map.of("retention.ms", Long.toString(RETENTION_MILLIS)));
        new ReplicaProbe(bench).await(List.of(topic), TIMEOUT, "get its leaders", ReplicaProbe::isFullyInSync);
        Topics.append(
                bench,
                topic,
                1,
                LongStream.rangeClosed(1, OFFSET).mapToObj(Orders::value).toList());
        var options = new AlterConsumerGroupOffsetsOptions().timeoutMs((int) TIMEOUT.toMillis());
        bench.admin()
                .alterConsumerGroupOffsets(GROUP, Map.of(partition(bench), new OffsetAndMetadata(OFFSET)), options)
                .all()
                .get();
        String id = TopicProbe.current(bench, topic).id();
        bench.journal().note(at -> TOPIC_ID.event(at, id));
        var producer = Topics.producer(bench, Map.of("enable.metrics.push", false, "linger.ms", 0));
        Load.start(
                bench,
                () -> producer.close(Duration.ZERO),
                number -> producer.send(new ProducerRecord<>(topic, 0, "key", value(OFFSET + number)))
                        .get());
    }

    private static String value(long number) {
        return "order " + number;
    }

    static List<Event> inspect(Bench bench) throws ExecutionException, InterruptedException {
        Event.TopicSeen topic = TopicProbe.topic(bench.admin(), partition(bench).topic(), bench.clock());
        if (!topic.id().equals(TOPIC_ID.in(bench.history()).orElseThrow())) {
            return List.of(TOPIC_EXISTS.event(topic.at(), false));
        }
        OffsetAndMetadata committed = bench.admin()
                .listConsumerGroupOffsets(GROUP)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(partition(bench));
        return List.of(
                TOPIC_EXISTS.event(topic.at(), true),
                RETENTION.event(
                        topic.at(), Long.valueOf(TopicProbe.setting(bench.admin(), topic.topic(), "retention.ms"))),
                COMMITTED.event(topic.at(), committed == null ? -1 : committed.offset()),
                MISSING.event(topic.at(), countMissingRecords(bench, topic)));
    }

    /** Counts the acknowledged records that the topic lacks. They are not listed, because the producer writes 36,000 records an hour. */
    private static long countMissingRecords(Bench bench, Event.TopicSeen topic)
            throws ExecutionException, InterruptedException {
        long acknowledged = OFFSET + Load.of(bench).acknowledged();
        Set<String> stored = TopicProbe.logFrom(
                        TopicProbe.starts(bench.admin(), topic),
                        bench.cluster().bootstrapServers(),
                        TopicProbe.ends(bench.admin(), topic))
                .stream()
                .map(Event.LogEntry::value)
                .collect(Collectors.toSet());
        return LongStream.rangeClosed(1, acknowledged)
                .filter(number -> !stored.contains(value(number)))
                .count();
    }
}
