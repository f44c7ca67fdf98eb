package quorumbook.labs.kafka.firstclient;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.probe.TopicProbe;

/**
 * Detects a {@code sendAll} that waits only for its last record. A produce request has one batch of each partition, so the only record of
 * the second partition is acknowledged while most records of the first partition are still in the producer's buffer.
 */
final class TwoPartitionsScenario {
    static final String ALL_STORED = "after sendAll the topic has all {0} records";

    private static final int RECORDS_IN_FIRST_PARTITION = 16;

    /**
     * The number of the produce reply that the proxy holds back. Five requests may be in flight, so the last record is in the sixth
     * request. While the eighth reply is held, at most twelve requests have been sent.
     */
    private static final int HELD_REPLY = 8;

    /** The first reply waits this long, so that all records are in the buffer when the sixth request is sent. */
    private static final Duration TIME_TO_BUFFER = Duration.ofMillis(500);

    private static final Duration HOLD_DURATION = Duration.ofSeconds(3);

    private final AtomicInteger replies = new AtomicInteger();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    private TwoPartitionsScenario() {}

    static void run(Case run) throws Exception {
        String topic = Topics.fresh(run, "two", 2);
        List<String> keys = Stream.concat(
                        keysOf(0, "a").limit(RECORDS_IN_FIRST_PARTITION),
                        keysOf(1, "z").limit(1))
                .toList();
        Worker producer = run.worker("producer").prepare();
        TwoPartitionsScenario scenario = new TwoPartitionsScenario();
        run.closeAtEnd(() -> scenario.ended.complete(true));
        producer.link(NodeId.kafka(1)).meanwhile(RequestKind.PRODUCE, "", scenario::delayReply);
        run.step(
                "replies are slow, and only the last of {0} records is for partition 1",
                () -> producer.start(sendAll(topic, keys)), keys.size());
        // A program that has waited for the held reply has passed, however long it needs for the other records.
        run.bench()
                .patience()
                .holds(Worker.CALL_TIMEOUT, () -> producer.end().isPresent() || scenario.replies.get() > HELD_REPLY);
        // A program may throw after a time limit of its own.
        if (producer.end().isPresent() && producer.awaitReturnOrThrow().end() == Event.CallEnd.RETURNED) {
            producer.kill();
            // Compare only the count: wrong keys already fail the claim FirstClient.SENT, and a retry may write a
            // record twice.
            long stored = TopicProbe.log(run.bench(), topic).entries().size();
            run.expect(stored >= keys.size(), ALL_STORED, "some of them are missing", keys.size());
        }
    }

    /** Returns sorted keys that go to the partition. The default partitioner takes murmur2 of the key, modulo the number of partitions. */
    private static Stream<String> keysOf(int partition, String prefix) {
        return IntStream.range(10, 100)
                .mapToObj(number -> prefix + number)
                .filter(key -> Utils.toPositive(Utils.murmur2(key.getBytes(UTF_8))) % 2 == partition);
    }

    /** Builds the call with a sorted map, because the order of {@code Map.of} differs from one JVM to the next. */
    private static Call sendAll(String topic, List<String> keys) {
        Object[] entries = keys.stream()
                .map(key -> Call.of("java.util.Map.entry", key, key + SendAllScenarios.PADDING))
                .toArray();
        return Call.of(
                "sendAll", topic, Call.of("java.util.Map.ofEntries", entries).as("new java.util.TreeMap<>({0})"));
    }

    private void delayReply() {
        Duration delay = switch (replies.incrementAndGet()) {
            case 1 -> TIME_TO_BUFFER;
            case HELD_REPLY -> HOLD_DURATION;
            default -> Duration.ZERO;
        };
        ended.copy()
                .completeOnTimeout(false, delay.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
