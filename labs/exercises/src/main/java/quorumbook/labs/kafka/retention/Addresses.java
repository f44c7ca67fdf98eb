package quorumbook.labs.kafka.retention;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import quorumbook.labs.Bench;
import quorumbook.labs.Patience;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.probe.TopicProbe;
import quorumbook.labs.probe.TopicRecord;

/** Creates and inspects the topic of customer addresses, which has several values for each key. */
final class Addresses {
    /** Marks a tombstone in a note. It cannot be confused with a value, because values are recorded in quotes. */
    static final String TOMBSTONE = "null";

    static final Note<Long> RETENTION = Note.number("retention of the addresses in ms");
    static final Note<Long> TOMBSTONE_RETENTION = Note.number("retention of tombstones in ms");
    static final Note<Long> DIRTY_PERCENT = Note.number("percentage of new data that the cleaner waits for");
    static final Note<Long> DELAY = Note.number("delay of the cleaner in ms");
    static final Note<List<String>> CLEANER_SETTINGS = Note.words("settings of the cleaner", ", ");
    static final Note<List<String>> OUTDATED = Note.words("keys with outdated values", ", ");
    static final Note<List<String>> DELETED_CUSTOMER_VALUES = Note.words("values of the deleted customer", ", ");
    static final Note<List<String>> LOST = Note.words("customers without their address", ", ");
    static final Note<Boolean> EXPIRING = Note.flag("the current addresses expire within minutes");

    /** With a retention this short or shorter, the speed of the machine decides whether the grader still finds the records. */
    private static final Duration SHORT_RETENTION = Duration.ofMinutes(10);

    private static final List<String> OTHER_CUSTOMERS = List.of("ana", "ben", "cleo");
    private static final int ADDRESSES_PER_CUSTOMER = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private Addresses() {}

    static void setUp(Bench bench) throws Exception {
        String topic = bench.given().value("addresses");
        Topics.create(bench, topic, 1);
        try (var producer = Topics.producer(bench, Map.of())) {
            for (int addressNumber = 1; addressNumber <= ADDRESSES_PER_CUSTOMER; addressNumber++) {
                for (String key : Stream.concat(
                                OTHER_CUSTOMERS.stream(),
                                Stream.of(bench.given().value("customer")))
                        .toList()) {
                    producer.send(new ProducerRecord<>(topic, key, address(key, addressNumber)))
                            .get();
                }
            }
        }
    }

    private static String address(String key, int addressNumber) {
        return (10 * addressNumber + OTHER_CUSTOMERS.indexOf(key)) + " Mill Road";
    }

    static void inspect(Trial trial) throws Exception {
        Bench bench = trial.bench();
        String topic = trial.given("addresses");
        if (TopicProbe.current(bench, topic).partitions().isEmpty()) {
            // Create the deleted topic again, as the application's next record would.
            Topics.create(bench, topic, 1);
        }
        long retention = Retention.retentionMillis(bench.admin(), topic);
        trial.note(RETENTION, retention == Long.MAX_VALUE ? -1 : retention);
        if (retention >= 0 && retention <= SHORT_RETENTION.toMillis()) {
            trial.note(EXPIRING, true);
        }
        trial.note(
                TOMBSTONE_RETENTION, Long.parseLong(TopicProbe.setting(bench.admin(), topic, "delete.retention.ms")));
        trial.note(DIRTY_PERCENT, dirtyPercent(bench, topic));
        trial.note(DELAY, delayMillis(bench, topic));
        trial.note(CLEANER_SETTINGS, cleanerSettings(bench, topic));
        boolean compacts =
                TopicProbe.setting(bench.admin(), topic, "cleanup.policy").contains("compact");
        writeUntilCleaned(trial, topic, compacts ? TIMEOUT : Duration.ZERO);
        List<TopicRecord> records = TopicProbe.committed(bench, topic);
        trial.note(
                DELETED_CUSTOMER_VALUES,
                values(records, trial.given("customer"))
                        .map(value -> value.map(text -> "\"" + text + "\"").orElse(TOMBSTONE))
                        .toList());
        trial.note(
                LOST,
                OTHER_CUSTOMERS.stream()
                        .filter(key -> !values(records, key)
                                .reduce(Optional.empty(), (earlier, later) -> later)
                                .equals(Optional.of(address(key, ADDRESSES_PER_CUSTOMER))))
                        .toList());
    }

    private static List<String> cleanerSettings(Bench bench, String topic) throws Exception {
        List<String> settings = new ArrayList<>();
        for (String name : List.of(
                "cleanup.policy",
                "segment.ms",
                "min.cleanable.dirty.ratio",
                "min.compaction.lag.ms",
                "max.compaction.lag.ms")) {
            settings.add(name + "=" + TopicProbe.setting(bench.admin(), topic, name));
        }
        return settings;
    }

    /**
     * The percentage of new data that the log cleaner waits for. It is derived from the settings and not measured, because the topic is so
     * small that any new records are half of it.
     */
    private static long dirtyPercent(Bench bench, String topic) throws Exception {
        long maxLag = Long.parseLong(TopicProbe.setting(bench.admin(), topic, "max.compaction.lag.ms"));
        double ratio = Double.parseDouble(TopicProbe.setting(bench.admin(), topic, "min.cleanable.dirty.ratio"));
        return maxLag <= TIMEOUT.toMillis() ? 0 : Math.round(100 * ratio);
    }

    /** How long the settings let the cleaner wait if a tenth of the topic is new. Measuring it would depend on the machine. */
    private static long delayMillis(Bench bench, String topic) throws Exception {
        long maxLag = Long.parseLong(TopicProbe.setting(bench.admin(), topic, "max.compaction.lag.ms"));
        long segmentMillis = Long.parseLong(TopicProbe.setting(bench.admin(), topic, "segment.ms"));
        long minLag = Long.parseLong(TopicProbe.setting(bench.admin(), topic, "min.compaction.lag.ms"));
        double ratio = Double.parseDouble(TopicProbe.setting(bench.admin(), topic, "min.cleanable.dirty.ratio"));
        return Math.max(minLag, Math.round(100 * ratio) <= 10 ? Math.min(segmentMillis, maxLag) : maxLag);
    }

    private static Stream<Optional<String>> values(List<TopicRecord> records, String key) {
        return records.stream()
                .filter(each -> each.key().equals(Optional.of(key)))
                .map(TopicRecord::value);
    }

    /**
     * Writes until compaction has removed the outdated values or the timeout expires. These writes roll the segment, so the result does not
     * depend on the pauses between the learner's commands.
     */
    private static void writeUntilCleaned(Trial trial, String topic, Duration timeout) throws Exception {
        trial.phase("records keep arriving");
        try (var producer = Topics.producer(trial.bench(), Map.of())) {
            var update = new ProducerRecord<>(topic, 0, "lab", "1 Test Lane");
            long first = producer.send(update).get().offset();
            Patience patience = trial.bench().patience();
            var seen = Eventually.look(
                    timeout,
                    Duration.ofMillis(500),
                    () -> {
                        patience.goesOn();
                        producer.send(update).get();
                        return keysWithOutdatedValues(TopicProbe.committed(trial.bench(), topic), first);
                    },
                    List::isEmpty);
            if (seen.failure().isPresent()) {
                throw seen.failure().get();
            }
            trial.note(
                    OUTDATED,
                    seen.value(),
                    Optional.of(patience.waited()).filter(any -> !seen.satisfied() && !timeout.isZero()));
        }
    }

    /** The keys that have more than one record, of which at least one is at or before the offset {@code upTo}. */
    private static List<String> keysWithOutdatedValues(List<TopicRecord> records, long upTo) {
        return records.stream()
                .filter(each -> each.offset() <= upTo)
                .flatMap(each -> each.key().stream())
                .distinct()
                .filter(key -> values(records, key).count() > 1)
                .sorted()
                .toList();
    }
}
