package quorumbook.labs.kafka.retention;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import quorumbook.labs.Bench;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.probe.TopicProbe;
import quorumbook.labs.probe.TopicRecord;

/** Creates and inspects the topic of clicks, whose records are up to ten days old. */
final class Clicks {
    static final long THREE_DAYS_MILLIS = Duration.ofDays(3).toMillis();
    static final long FIRST_KEPT_OFFSET = 5;

    /**
     * How long after the setup the record at {@link #FIRST_KEPT_OFFSET} certainly exists. With a retention of three days its segment expires after
     * 27 hours. The three spare hours allow for a broker clock that is ahead.
     */
    static final Duration KEPT_FOR = Duration.ofDays(1);

    static final Note<Long> RETENTION = Note.number("retention of the clicks in ms");

    /** The offset of the topic's first record, or -1 if the topic has no records. */
    static final Note<Long> FIRST_OFFSET = Note.number("first offset of the clicks");

    /** The lesson lists these ages. Segments roll by record timestamp, so the records of one segment span at most two days. */
    private static final List<Integer> AGES_IN_HOURS = List.of(240, 230, 220, 150, 140, 90, 80, 60, 45, 20, 2);

    private Clicks() {}

    static void setUp(Bench bench) throws Exception {
        String topic = bench.given().value("clicks");
        Topics.create(
                bench,
                topic,
                1,
                Map.of(
                        "retention.ms",
                        "-1",
                        "segment.ms",
                        Long.toString(Duration.ofDays(2).toMillis())));
        try (var producer = Topics.producer(bench, Map.of())) {
            for (int age : AGES_IN_HOURS) {
                long timestamp = Instant.now().minus(Duration.ofHours(age)).toEpochMilli();
                producer.send(new ProducerRecord<>(topic, 0, timestamp, "visit-" + age, age + " hours old"))
                        .get();
            }
        }
    }

    static void inspect(Trial trial) throws Exception {
        Bench bench = trial.bench();
        String topic = trial.given("clicks");
        boolean exists = !TopicProbe.current(bench, topic).partitions().isEmpty();
        long retention = exists ? Retention.retentionMillis(bench.admin(), topic) : -1;
        trial.note(RETENTION, retention);
        if (retention == THREE_DAYS_MILLIS) {
            // Wait until the old segments are deleted. A topic that the learner has created again has no old records to
            // wait for.
            var seen = Eventually.look(
                    Worker.CALL_TIMEOUT,
                    Duration.ofMillis(300),
                    () -> TopicProbe.committed(bench, topic),
                    records -> records.isEmpty()
                            || records.get(0).offset() >= FIRST_KEPT_OFFSET
                            || !records.get(0).value().orElse("").endsWith(" hours old"));
            if (!seen.satisfied()) {
                throw new ClusterException("The broker has not applied the retention yet. Is the machine busy?");
            }
            trial.note(
                    FIRST_OFFSET,
                    seen.value().stream().map(TopicRecord::offset).findFirst().orElse(-1L));
        }
    }
}
