package quorumbook.labs.kafka.crashrecovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Measurement;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.observe.MetadataLog;
import quorumbook.labs.observe.RecoveryPoints;
import quorumbook.labs.probe.ReplicaProbe;
import quorumbook.labs.probe.TopicProbe;

/** Writes to four topics, takes brokers down, restarts them, and counts the acknowledged records that are lost. */
final class OutageScript {
    /** Acknowledged records of the round that were missing afterwards, for each {@link Topic}. */
    static final Note<Long> LOST = Note.number("records lost in ");

    static final Note<Measurement> SPEED = Measurement.note("speed of ");
    private static final Duration TIMEOUT = Duration.ofSeconds(45);
    private static final String NEVER = Long.toString(Long.MAX_VALUE);
    private static final Map<String, Object> PRODUCER_SETTINGS = Map.of("linger.ms", 0, "enable.metrics.push", false);

    enum Topic {
        SINGLE,
        REPLICATED,
        /** The trial's topic with flush.messages=1. It shows the cost of flushing, and reveals when a broker has written a checkpoint. */
        FLUSHED,
        LEARNERS
    }

    private final Trial trial;
    private final Map<Topic, List<Long>> latencies = new java.util.EnumMap<>(Topic.class);

    OutageScript(Trial trial) {
        this.trial = trial;
    }

    void run() throws Exception {
        for (Outage outage : Outage.values()) {
            round(outage);
        }
        latencies.forEach((topic, times) -> trial.note(
                SPEED.of(topic),
                Measurement.of(
                        times.size(),
                        Duration.ofNanos(
                                times.stream().mapToLong(Long::longValue).sum()),
                        times)));
    }

    private void round(Outage outage) throws Exception {
        trial.phase(outage.phase());
        String suffix = "-" + trial.number() + "-" + (outage.ordinal() + 1);
        Map<Topic, String> topics = new TreeMap<>(Map.of(
                Topic.SINGLE, "single" + suffix,
                Topic.REPLICATED, "replicated" + suffix,
                Topic.FLUSHED, "flushed" + suffix,
                Topic.LEARNERS, trial.given("safe")));
        trial.bench()
                .admin()
                .createTopics(List.of(
                        trialTopic("single" + suffix, List.of(1), NEVER),
                        trialTopic("replicated" + suffix, List.of(1, 2, 3), NEVER),
                        trialTopic("flushed" + suffix, List.of(1, 2, 3), "1")))
                .all()
                .get();
        List<String> names = List.copyOf(topics.values());
        awaitInSync(names);
        List<String> values = IntStream.range(0, outage.records())
                .mapToObj(each -> "record" + suffix + "-" + each)
                .toList();
        try (KafkaProducer<String, String> producer = Topics.producer(trial.bench(), PRODUCER_SETTINGS)) {
            for (String value : values) {
                for (Map.Entry<Topic, String> topic : topics.entrySet()) {
                    long begun = System.nanoTime();
                    producer.send(new ProducerRecord<>(topic.getValue(), "key", value))
                            .get();
                    // Do not measure the latency of a topic's first record, which also waits for metadata.
                    if (!value.equals(values.get(0))) {
                        latencies
                                .computeIfAbsent(topic.getKey(), any -> new ArrayList<>())
                                .add(System.nanoTime() - begun);
                    }
                }
            }
            awaitCheckpoints(producer, "flushed" + suffix);
        }
        trial.during(outage.fault(names), () -> {});
        awaitRegistration();
        awaitInSync(names);
        for (Map.Entry<Topic, String> topic : topics.entrySet()) {
            Set<String> found = read(topic.getValue());
            trial.note(
                    LOST.of(topic.getKey()),
                    values.stream().filter(value -> !found.contains(value)).count());
        }
    }

    /**
     * Defines a topic with explicit flush settings, because the learner may have changed the brokers' defaults. min.insync.replicas covers
     * all replicas, so an acknowledgement proves that each replica has the record, even on busy brokers.
     */
    private static NewTopic trialTopic(String name, List<Integer> brokers, String flushMessages) {
        return new NewTopic(name, Map.of(0, brokers))
                .configs(Map.of(
                        "min.insync.replicas",
                        Integer.toString(brokers.size()),
                        "flush.messages",
                        flushMessages,
                        "flush.ms",
                        NEVER));
    }

    /**
     * Waits until each broker has written two recovery point checkpoints, each detected through a marker record. The first checkpoint may
     * have started before the last flush, but the second cannot have.
     */
    private void awaitCheckpoints(KafkaProducer<String, String> producer, String flushedTopic) throws Exception {
        for (int marker = 0; marker < 2; marker++) {
            long offset = producer.send(new ProducerRecord<>(flushedTopic, "marker"))
                    .get()
                    .offset();
            for (int broker = 1; broker <= 3; broker++) {
                NodeId node = NodeId.kafka(broker);
                await(
                        Message.of("{0} did not write a checkpoint within {1} s.", node, TIMEOUT.toSeconds()),
                        () -> RecoveryPoints.on(trial.cluster(), node).of(flushedTopic) > offset);
            }
        }
    }

    /** Until a restarted broker has registered, the others still describe the partitions as they were before the outage. */
    private void awaitRegistration() throws InterruptedException {
        await(
                Message.of("The brokers did not come back within {0} s.", TIMEOUT.toSeconds()),
                () -> MetadataLog.isKnownTo(List.of(1, 2, 3), trial.bench().admin(), Duration.ofSeconds(2)));
    }

    private void awaitInSync(List<String> topics) throws InterruptedException {
        new ReplicaProbe(trial.bench()).await(topics, TIMEOUT, "get all replicas in sync", ReplicaProbe::isFullyInSync);
    }

    /** Reads the topic's values. It first writes a marker, whose acknowledgement proves that all surviving records are readable. */
    private Set<String> read(String topic) throws Exception {
        try (KafkaProducer<String, String> producer = Topics.producer(trial.bench(), PRODUCER_SETTINGS)) {
            producer.send(new ProducerRecord<>(topic, "key", "marker")).get();
        }
        return TopicProbe.log(trial.bench(), topic).entries().stream()
                .map(Event.LogEntry::value)
                .collect(Collectors.toSet());
    }

    private static void await(String timeoutMessage, Callable<Boolean> condition) throws InterruptedException {
        if (!Eventually.holds(TIMEOUT, condition)) {
            throw new ClusterException(timeoutMessage);
        }
    }
}
