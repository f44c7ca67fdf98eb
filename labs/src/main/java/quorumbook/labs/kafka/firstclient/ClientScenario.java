package quorumbook.labs.kafka.firstclient;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;
import quorumbook.labs.Bench;
import quorumbook.labs.Patience;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.fault.ClientLink;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.probe.TopicProbe;

/** Lets the learner's program send twice and read once, each time with a new topic. */
final class ClientScenario {
    static final String SEND = "records are sent";
    static final String SLOW = "the network is slow";
    static final String READ = "the topic was filled earlier";

    /** More than the default of max.poll.records, so one poll cannot return them all. */
    static final int COUNT = 600;

    static final String LATE_STEM = "late";
    static final Note<List<String>> RECORDS = Note.words("records to send", " ");
    static final Note<String> STEM = Note.text("values begin with");
    static final Note<Boolean> LATE = Note.flag("more records were written");

    private static final int TO_SEND = 4;

    /** A program that does not wait returns at least this long before its records arrive. */
    private static final Duration DELAY = Duration.ofMillis(150);

    private static final Duration WAIT = Duration.ofSeconds(4);

    private final Trial trial;
    private final Bench bench;

    ClientScenario(Trial trial) {
        this.trial = trial;
        this.bench = trial.bench();
    }

    void run() throws Exception {
        Worker producer = trial.worker("producer");

        trial.phase(SEND);
        String first = freshTopic("sent");
        producer.call(sendAll(first));
        // Whether sendAll waits is the subject of the next phase.
        bench.patience()
                .holds(WAIT, () -> TopicProbe.log(bench, first).entries().size() >= TO_SEND);
        bench.note(TopicProbe.log(bench, first));

        trial.phase(SLOW);
        String second = freshTopic("slow");
        ClientLink link = producer.link(NodeId.kafka(1));
        trial.during(new Fault.ClientsDelayed(link, DELAY), () -> {
            producer.call(sendAll(second));
            // This drops what is still on its way.
            link.close();
        });
        producer.kill();
        bench.note(TopicProbe.log(bench, second));

        trial.phase(READ);
        read(freshTopic("filled"));
    }

    private Call sendAll(String topic) {
        Map<String, String> records = new TreeMap<>();
        for (int number = 1; number <= TO_SEND; number++) {
            records.put("key" + number, "value" + trial.random().nextInt(1000));
        }
        trial.note(RECORDS, records.entrySet().stream().map(Object::toString).toList());
        return Call.of("sendAll", topic, records);
    }

    private void read(String topic) throws Exception {
        String stem = "order" + trial.random().nextInt(1000);
        trial.note(STEM, stem);
        fill(topic, stem);
        Worker consumer = trial.worker("consumer");
        consumer.call(Call.NOTHING);
        consumer.start(Call.of("readAll", topic, topic + "-readers", COUNT).as("String.join(\" \", {0})"));
        Patience patience = bench.patience();
        if (consumer.awaitEnd(patience, WAIT).isEmpty()) {
            // A consumer that began at the end would wait for ever. With these it returns, and shows where it began.
            trial.note(LATE, true, Optional.of(patience.waited()));
            fill(topic, LATE_STEM);
        }
        consumer.awaitReturn();
    }

    /** In sorted order. */
    static List<String> values(String stem) {
        return IntStream.rangeClosed(1, COUNT)
                .mapToObj(number -> stem + "-" + Integer.toString(1000 + number).substring(1))
                .toList();
    }

    private void fill(String topic, String stem) throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", trial.cluster().bootstrapServers());
        var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        try {
            List<Future<RecordMetadata>> sends = values(stem).stream()
                    .map(value -> producer.send(new ProducerRecord<>(topic, "customer", value)))
                    .toList();
            for (Future<RecordMetadata> send : sends) {
                send.get(Worker.CALL_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            }
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    private String freshTopic(String purpose) throws Exception {
        String topic = trial.given("topic") + "-" + purpose + "-" + trial.number();
        createTopic(bench, topic);
        return topic;
    }

    /** Returns when the broker serves its one partition. */
    static void createTopic(Bench bench, String topic) throws Exception {
        bench.admin()
                .createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
                .all()
                .get();
        TopicProbe.ends(bench.admin(), TopicProbe.current(bench, topic));
    }
}
