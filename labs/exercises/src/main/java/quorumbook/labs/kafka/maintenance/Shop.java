package quorumbook.labs.kafka.maintenance;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.RetriableException;
import quorumbook.labs.Bench;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Application;
import quorumbook.labs.kit.ApplicationLog;
import quorumbook.labs.kit.TopicService;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.probe.TopicProbe;

/** The application: in each round it writes to every partition of its topics, and it remembers what was acknowledged. */
final class Shop implements Application.Client {
    static final Note<Boolean> STOPPED = Note.flag("the application was stopped");
    static final Note<Long> ACKNOWLEDGED = Note.number("records acknowledged");
    static final Note<Long> MISSING = Note.number("acknowledged records missing");

    private static final Map<Integer, List<Integer>> THREE_REPLICAS =
            Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2));
    private static final Map<Integer, List<Integer>> TWO_REPLICAS =
            Map.of(0, List.of(1, 2), 1, List.of(2, 3), 2, List.of(3, 1));

    private static final Duration RETRY_TIME = Duration.ofSeconds(10);
    private static final Duration RETRY_BACKOFF = Duration.ofMillis(250);

    private final Bench bench;
    private final Set<String> acknowledged = new HashSet<>();
    private long sentCount;

    Shop(Bench bench) {
        this.bench = bench;
    }

    static List<String> topics(Given given) {
        return List.of(given.value("orders"), given.value("payments"), given.value("refunds"));
    }

    static void createTopics(Bench bench) throws ExecutionException, InterruptedException {
        Map<String, String> settings = Map.of("min.insync.replicas", "2");
        Topics.createOn(bench, bench.given().value("orders"), THREE_REPLICAS, settings);
        Topics.createOn(bench, bench.given().value("payments"), TWO_REPLICAS, settings);
        Topics.createOn(bench, bench.given().value("refunds"), THREE_REPLICAS, settings);
    }

    @Override
    public void round(ApplicationLog log) throws ExecutionException, InterruptedException {
        try (KafkaProducer<String, String> producer = TopicService.producer(bench)) {
            for (String topic : topics(bench.given())) {
                for (int partition = 0; partition < THREE_REPLICAS.size(); partition++) {
                    sentCount++;
                    write(
                            producer,
                            new ProducerRecord<>(topic, partition, "key-" + sentCount, "record-" + sentCount),
                            log);
                }
            }
        }
    }

    private void write(
            KafkaProducer<String, String> producer, ProducerRecord<String, String> record, ApplicationLog log)
            throws ExecutionException, InterruptedException {
        try {
            RecordMetadata stored = sendWithRetries(producer, record, log);
            acknowledged.add(record.value());
            log.info("Wrote " + record.value() + " to " + stored);
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof NotEnoughReplicasException)) {
                throw e;
            }
            log.error("Cannot write to " + record.topic() + "-" + record.partition() + ": " + e.getCause());
        }
    }

    /** Retries here, because the producer's retries would also wait for missing replicas, and hide NotEnoughReplicasException. */
    private static RecordMetadata sendWithRetries(
            KafkaProducer<String, String> producer, ProducerRecord<String, String> record, ApplicationLog log)
            throws ExecutionException, InterruptedException {
        long startNanos = System.nanoTime();
        while (true) {
            try {
                return producer.send(record).get();
            } catch (ExecutionException e) {
                Throwable cause = e.getCause();
                boolean isTransient =
                        cause instanceof RetriableException && !(cause instanceof NotEnoughReplicasException);
                boolean hasTimeLeft = System.nanoTime() - startNanos < RETRY_TIME.toNanos();
                if (!isTransient || !hasTimeLeft) {
                    throw e;
                }
                log.info("Retrying " + record.value() + " after " + cause);
                Eventually.pause(RETRY_BACKOFF, "the producer looks up the new leader");
            }
        }
    }

    @Override
    public void disconnect() {
        bench.journal().note(at -> STOPPED.event(at, true));
    }

    /** Looks for each acknowledged record in the topics. */
    static List<Event> countRecords(Bench bench) throws ExecutionException, InterruptedException {
        Set<String> missing = Application.of(bench).read(Shop.class, shop -> new HashSet<>(shop.acknowledged));
        Event total = ACKNOWLEDGED.event(bench.clock().instant(), (long) missing.size());
        for (String name : topics(bench.given())) {
            Event.TopicSeen topic = TopicProbe.current(bench, name);
            List<Event.LogEntry> stored = TopicProbe.logFrom(
                    TopicProbe.starts(bench.admin(), topic),
                    bench.cluster().bootstrapServers(),
                    TopicProbe.ends(bench.admin(), topic));
            stored.forEach(entry -> missing.remove(entry.value()));
        }
        return List.of(total, MISSING.event(total.at(), (long) missing.size()));
    }
}
