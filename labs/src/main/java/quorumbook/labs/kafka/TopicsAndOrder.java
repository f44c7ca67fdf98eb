package quorumbook.labs.kafka;

import static quorumbook.labs.Check.check;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.IntToLongFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Lab;
import quorumbook.labs.LabId;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;

/**
 * The key chooses the partition, and order exists within a partition only: keys are foretold their partition, then
 * partitions are added, and some keys are found elsewhere. The drawn keys are such that at least one moves, one stays and
 * two lie apart, so that no answer is right by chance of the draw.
 */
public final class TopicsAndOrder implements Lab {
    static final String PARTITIONS_BEFORE = "partitions-before";
    static final String MOVING_KEYS = "moving-keys";
    static final String ORDER_WITHIN = "order-within";
    static final String STILL_IN_ORDER = "still-in-order";
    static final int REPLICAS = 3;
    static final List<String> KEYS = List.of("ana", "ben", "cleo");

    /** How long brokers may take to hear of a topic that the controller knows already. */
    private static final Duration PROPAGATION = Duration.ofSeconds(10);

    /** How long events may be on their way: a submission types its next line at once. Only who has sent too few waits for it. */
    private static final Duration ARRIVAL = Duration.ofSeconds(2);

    @Override
    public LabId id() {
        return LabId.of("kafka/topics-and-order");
    }

    @Override
    public ClusterSpec cluster() {
        return KRaft.combined(3);
    }

    @Override
    public Given given(long seed) {
        Given.Drawing drawing = Given.from(seed).word("topic", "orders-").number("partitions", 3, 5);
        do {
            drawing.number("more", 6, 8);
            KEYS.forEach(key -> drawing.word(key, key + "-"));
        } while (!isTelling(drawing.soFar()));
        return drawing.done();
    }

    private static boolean isTelling(Given given) {
        long moving = KEYS.stream()
                .map(given::value)
                .filter(key -> partition(key, given.number("partitions")) != partition(key, given.number("more")))
                .count();
        long apart = KEYS.stream()
                .map(given::value)
                .map(key -> partition(key, given.number("partitions")))
                .distinct()
                .count();
        return moving > 0 && moving < KEYS.size() && apart > 1;
    }

    /** Where the default partitioner puts a key: KafkaProducer documents murmur2 of the key's bytes, modulo the partitions. */
    static int partition(String key, int partitions) {
        return Utils.toPositive(Utils.murmur2(key.getBytes(StandardCharsets.UTF_8))) % partitions;
    }

    @Override
    public Map<String, String> questions() {
        Map<String, String> questions = new LinkedHashMap<>();
        questions.put(PARTITIONS_BEFORE, "Which partition does each key choose?");
        questions.put(MOVING_KEYS, "Which keys choose another partition once there are more of them?");
        questions.put(ORDER_WITHIN, "Within what does Kafka keep the order: topic, key or partition?");
        questions.put(STILL_IN_ORDER, "Whose events, old and new, are still kept in order?");
        return questions;
    }

    @Override
    public Optional<String> exampleAnswer(Given given, String question) {
        return Optional.of(
                switch (question) {
                    case PARTITIONS_BEFORE -> String.join("=0 ", TopicJudge.keys(given)) + "=0";
                    case ORDER_WITHIN -> "topic";
                    default -> TopicJudge.keys(given).get(0);
                });
    }

    @Override
    public boolean isReadable(Given given, String question, String answer) {
        List<String> keys = TopicJudge.keys(given);
        return switch (question) {
            case PARTITIONS_BEFORE -> Answers.partitions(answer, keys).isPresent();
            case ORDER_WITHIN -> OrderJudge.WITHIN.contains(answer.toLowerCase(Locale.ROOT));
            default -> Answers.keys(answer, keys).isPresent();
        };
    }

    /** Which topic bears the name now, how many partitions it has, and where each of them ends. */
    @Override
    public Map<String, String> situation(Bench bench, String question) throws ExecutionException, InterruptedException {
        Event.TopicSeen topic = topic(bench);
        if (question.equals(MOVING_KEYS)) {
            awaitEvents(bench, topic, partition -> 0);
        }
        Map<String, String> situation = new LinkedHashMap<>();
        situation.put(Moment.TOPIC_ID, topic.id());
        situation.put(Moment.PARTITIONS, Integer.toString(topic.partitions().size()));
        TopicLook.ends(bench.admin(), topic)
                .forEach((partition, end) -> situation.put(Moment.END + partition.partition(), end.toString()));
        return situation;
    }

    @Override
    public History trial(Bench bench) throws ExecutionException, InterruptedException {
        Event.TopicSeen topic = topic(bench);
        Optional<Moment> sealed =
                TopicJudge.beforeMorePartitions(bench.history()).filter(moment -> moment.isOf(topic));
        if (sealed.isPresent()) {
            awaitEvents(bench, topic, sealed.get()::end);
        }
        return bench.historyWith(List.of(topic, log(bench, topic)));
    }

    private static Event.TopicSeen topic(Bench bench) throws InterruptedException {
        String name = bench.given().value("topic");
        return Eventually.look(
                        PROPAGATION,
                        () -> TopicLook.topicAsOfNow(bench.admin(), name, bench.clock()),
                        Optional::isPresent)
                .last()
                .flatMap(seen -> seen)
                .orElseThrow(() -> new ClusterException("The brokers have not described topic " + name + " within "
                        + PROPAGATION.toSeconds() + " s. Look at /cluster: do all run?"));
    }

    /** Sending goes on in the background: what a loop has sent may not be there yet when the loop is over. */
    private static void awaitEvents(Bench bench, Event.TopicSeen topic, IntToLongFunction before)
            throws InterruptedException {
        List<String> keys = TopicJudge.keys(bench.given());
        // Whether they have come is for the judges to tell.
        boolean unused = Eventually.holds(
                ARRIVAL,
                () -> mayHaveArrived(keys, before, TopicLook.ends(bench.admin(), topic))
                        && haveArrived(keys, before, topic, log(bench, topic)));
    }

    private static Event.LogSeen log(Bench bench, Event.TopicSeen topic)
            throws ExecutionException, InterruptedException {
        return TopicLook.log(bench.admin(), bench.cluster().bootstrapServers(), topic, bench.clock());
    }

    /** Whether each partition has grown by the least that its keys are to have: soon asked, but one key may have sent it all. */
    static boolean mayHaveArrived(List<String> keys, IntToLongFunction before, Map<TopicPartition, Long> ends) {
        return ends.entrySet().stream().allMatch(end -> {
            int number = end.getKey().partition();
            long choosing = keys.stream()
                    .filter(key -> partition(key, ends.size()) == number)
                    .count();
            return end.getValue() >= before.applyAsLong(number) + choosing * OrderJudge.LEAST;
        });
    }

    /** Whether each key has the least that it is to have, in the partition that it chooses. Without partitions none chooses. */
    static boolean haveArrived(List<String> keys, IntToLongFunction before, Event.TopicSeen topic, Event.LogSeen log) {
        int partitions = topic.partitions().size();
        return partitions == 0
                || keys.stream().allMatch(key -> {
                    int chosen = partition(key, partitions);
                    long come = log.of(key).stream()
                            .filter(entry ->
                                    entry.partition() == chosen && entry.offset() >= before.applyAsLong(chosen))
                            .count();
                    return come >= OrderJudge.LEAST;
                });
    }

    @Override
    public List<Check> checks() {
        return List.of(
                check(
                        "topic-has-its-shape",
                        "the topic has all its partitions, three replicas each",
                        TopicJudge::hasItsShape),
                check(
                        "every-event-has-a-key",
                        "every event has a key, and each key has events",
                        TopicJudge::everyEventHasAKey),
                check("partitions-were-foretold", "you foretold the partition of each key", TopicJudge::wereForetold)
                        .after("every-event-has-a-key"),
                check(
                                "partitions-were-added-later",
                                "partitions were added to the topic after it had events",
                                TopicJudge::wereAddedLater)
                        .after("topic-has-its-shape"),
                check("events-count-up", "each key's events count up within each partition", OrderJudge::eventsCountUp)
                        .after("partitions-were-added-later"),
                check(
                                "moves-were-foretold",
                                "you foretold which keys choose another partition",
                                OrderJudge::movesWereForetold)
                        .after("partitions-were-added-later"),
                check(
                        "order-is-per-partition",
                        "you know within what Kafka keeps the order",
                        OrderJudge::orderIsPerPartition),
                check(
                                "moved-keys-lost-their-order",
                                "you know whose events are still in order",
                                OrderJudge::movedKeysLostOrder)
                        .after("moves-were-foretold"));
    }
}
