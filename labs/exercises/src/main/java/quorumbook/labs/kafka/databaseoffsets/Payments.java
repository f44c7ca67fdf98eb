package quorumbook.labs.kafka.databaseoffsets;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Topics;

/** The topic of one case, with one account in each partition, and the totals that its records must lead to. */
final class Payments {
    static final String TABLE = """
            CREATE TABLE totals (account VARCHAR PRIMARY KEY, total BIGINT NOT NULL);
            INSERT INTO totals VALUES ('ana', 500000), ('ben', 700000)""";
    static final String TOTALS = "SELECT account || '=' || total FROM totals ORDER BY account";
    private static final List<String> ACCOUNTS = List.of("ana", "ben");
    private static final Pattern TOTAL = Pattern.compile("(ana|ben)=(\\d{1,18})");

    private final String topic;
    private final KafkaProducer<String, String> producer;
    private final long[] totals = {500_000, 700_000};
    private long amount = 1;

    Payments(Case run) throws Exception {
        this.topic = Topics.fresh(run, "case", ACCOUNTS.size());
        this.producer = Topics.producer(run.bench(), Map.of("linger.ms", 10_000, "enable.metrics.push", false));
        run.closeAtEnd(() -> producer.close(Duration.ZERO));
    }

    String topic() {
        return topic;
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
            totals[send.get().partition()] += amount;
        }
        amount *= 10;
    }

    /** The correct totals, formatted like the result of the query {@link #TOTALS}. */
    String expectedTotals() {
        return IntStream.range(0, totals.length)
                .mapToObj(each -> ACCOUNTS.get(each) + "=" + totals[each])
                .collect(Collectors.joining(", "));
    }

    /** Whether a total in {@code actual}, a result of the query {@link #TOTALS}, is too high. No further payment can repair that. */
    boolean isExceededBy(String actual) {
        return TOTAL.matcher(actual)
                .results()
                .anyMatch(row -> Long.parseLong(row.group(2)) > totals[ACCOUNTS.indexOf(row.group(1))]);
    }
}
