package quorumbook.labs.kafka.acks;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.TopicConfig;
import quorumbook.labs.Bench;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Outcome;
import quorumbook.labs.kit.Message;
import quorumbook.labs.probe.TopicProbe;
import quorumbook.labs.workload.KafkaSender;

/**
 * The trial's own producers for one round, one for each acks setting. Each has a topic on the same brokers as the learner's topic. Their
 * lost records show what the fault destroys.
 */
final class ReferenceProducers implements AutoCloseable {
    private static final int RECORDS = 100;
    private static final String PREFIX = "lab-acks-";

    private static final Map<String, Object> SHORT_TIMEOUTS =
            Map.of("request.timeout.ms", 1500, "delivery.timeout.ms", 2000, "max.block.ms", 2000);

    /** The longest time for which a follower's fetch waits for new records (replica.fetch.wait.max.ms). */
    static final Duration FETCH_WAIT = Duration.ofMillis(500);

    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private final Bench bench;
    private final String trial;
    private final int round;
    private final Map<String, KafkaSender> sendersByAcks = new LinkedHashMap<>();

    ReferenceProducers(Bench bench, String trial, int round) {
        this.bench = bench;
        this.trial = trial;
        this.round = round;
    }

    /** The topic of the producer with this acks setting in the given trial and round. */
    static String topic(String acks, String trial, int round) {
        return PREFIX + acks + "-" + trial + "-" + round;
    }

    List<String> topics() {
        return Acks.ACKS_SETTINGS.stream().map(this::topic).toList();
    }

    private String topic(String acks) {
        return topic(acks, trial, round);
    }

    /** Deletes the topics of the previous round, and creates those of this round with the first of these brokers as the leader. */
    void replaceTopics(List<Integer> brokers) throws ExecutionException, InterruptedException {
        Admin admin = bench.admin();
        List<String> old = admin.listTopics().names().get().stream()
                .filter(name -> name.startsWith(PREFIX))
                .toList();
        admin.deleteTopics(old).all().get();
        admin.createTopics(topics().stream()
                        .map(name -> new NewTopic(name, Map.of(0, brokers))
                                .configs(Map.of(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, "2")))
                        .toList())
                .all()
                .get();
    }

    /**
     * Opens the producers, and waits until each has one record acknowledged. Otherwise that producer's losses could not be judged.
     *
     * @throws ClusterException if the brokers do not acknowledge a record
     */
    void open() throws InterruptedException {
        String brokers = bench.cluster().bootstrapServers();
        for (String acks : Acks.ACKS_SETTINGS) {
            KafkaSender sender = KafkaSender.open("acks=" + acks, brokers, acks, SHORT_TIMEOUTS, bench.journal());
            sendersByAcks.put(acks, sender);
            AtomicInteger attempt = new AtomicInteger();
            // On a busy machine, the first send may exceed the producer's timeout, so it is retried.
            if (!Eventually.holds(
                    TIMEOUT,
                    () -> sender.send(topic(acks), "k", "first-" + attempt.incrementAndGet())
                                    .get()
                            instanceof Outcome.Ok)) {
                throw new ClusterException(Message.of(
                        "No record with acks={0} was acknowledged within {1} s, while all brokers ran.",
                        acks, TIMEOUT.toSeconds()));
            }
        }
    }

    /**
     * Sends a record that answers the fetches which the followers sent before they were paused, so that no later record can reach them. It
     * then waits, because the leader may answer these fetches slightly later than it acknowledges the record.
     */
    void answerLastFetches() throws InterruptedException {
        KafkaSender sender = Objects.requireNonNull(sendersByAcks.get("1"));
        Future<?> unused = sender.send(topic("1"), "k", "last fetch");
        sender.flush();
        Eventually.pause(FETCH_WAIT, "the leader answers the last fetches");
    }

    /** Sends the round's records, and returns when the outcome of each is known. */
    void send() {
        for (int number = 1; number < RECORDS; number++) {
            String value = Integer.toString(number);
            sendersByAcks.forEach((acks, sender) -> {
                Future<?> unused = sender.send(topic(acks), "k", value);
            });
        }
        sendersByAcks.values().forEach(KafkaSender::flush);
    }

    /** Records the current content of the producers' topics in the history. */
    void recordTopicContents() throws ExecutionException, InterruptedException {
        for (String topic : topics()) {
            Event.LogSeen log = TopicProbe.log(bench, topic);
            bench.journal().note(at -> new Event.LogSeen(at, topic, log.entries()));
        }
    }

    @Override
    public void close() {
        sendersByAcks.values().forEach(KafkaSender::close);
    }
}
