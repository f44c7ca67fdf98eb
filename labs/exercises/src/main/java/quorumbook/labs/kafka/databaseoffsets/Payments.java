package quorumbook.labs.kafka.databaseoffsets;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.OrdinaryTopic;
import quorumbook.labs.kit.Topics;

/** The topic of one case, and the totals that its records must lead to. Each partition has one account for {@link #append}. */
final class Payments {
    static final String TOTALS = "SELECT account || '=' || total FROM totals ORDER BY account";
    private static final List<String> ACCOUNTS = List.of("ana", "ben");
    private static final Pattern TOTAL = Pattern.compile("(ana|ben)=(\\d{1,18})");

    private final String topic;
    private final KafkaProducer<String, String> producer;
    private final Map<String, Long> opening = new TreeMap<>(Map.of("ana", 500_000L, "ben", 700_000L));
    private final Map<String, Long> totals = new ConcurrentSkipListMap<>(opening);
    private long amount = 1;

    Payments(Case run) throws Exception {
        this(run, Topics.fresh(run, "case", ACCOUNTS.size()));
    }

    /** Counts the payments that the topic already has. Their further accounts begin with that total. */
    Payments(Case run, OrdinaryTopic written, long openingTotal) {
        this(run, written.name());
        for (OrdinaryTopic.Entry payment : written.records()) {
            String account = Objects.requireNonNull(payment.key());
            opening.putIfAbsent(account, openingTotal);
            totals.put(account, totals.getOrDefault(account, openingTotal) + Long.parseLong(payment.value()));
        }
    }

    private Payments(Case run, String topic) {
        this.topic = topic;
        this.producer = Topics.producer(run.bench(), Map.of("linger.ms", 10_000, "enable.metrics.push", false));
        run.closeAtEnd(() -> producer.close(Duration.ZERO));
    }

    String topic() {
        return topic;
    }

    /** The SQL that creates the table with the opening totals. */
    String table() {
        String rows = opening.entrySet().stream()
                .map(row -> "('" + row.getKey().replace("'", "''") + "', " + row.getValue() + ")")
                .collect(Collectors.joining(", "));
        return "CREATE TABLE totals (account VARCHAR PRIMARY KEY, total BIGINT NOT NULL); INSERT INTO totals VALUES "
                + rows;
    }

    /**
     * Writes a payment to each of these partitions. Each call pays ten times as much as the previous call. So repeated payments cannot make
     * up for a lost payment, and the digits of a total show which payment is wrong.
     */
    void append(int... partitions) throws Exception {
        var sends = IntStream.of(partitions)
                .mapToObj(each ->
                        producer.send(new ProducerRecord<>(topic, each, ACCOUNTS.get(each), Long.toString(amount))))
                .toList();
        producer.flush();
        for (var send : sends) {
            totals.merge(ACCOUNTS.get(send.get().partition()), amount, Long::sum);
        }
        amount *= 10;
    }

    /** The correct totals, formatted like the result of the query {@link #TOTALS}. */
    String expectedTotals() {
        return totals.entrySet().stream()
                .map(row -> row.getKey() + "=" + row.getValue())
                .collect(Collectors.joining(", "));
    }

    /** Whether Ana's or Ben's total in a result of the query {@link #TOTALS} is too high. Their payments are positive, so it stays wrong. */
    boolean isExceededBy(String actual) {
        return TOTAL.matcher(actual)
                .results()
                .anyMatch(row -> Long.parseLong(row.group(2)) > totals.getOrDefault(row.group(1), 0L));
    }
}
