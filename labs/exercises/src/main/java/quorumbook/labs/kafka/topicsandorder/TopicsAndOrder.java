package quorumbook.labs.kafka.topicsandorder;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Question;
import quorumbook.labs.probe.TopicProbe;

/** The exercise on keys: a key chooses the partition, order exists only within a partition, and adding partitions moves some keys. */
public final class TopicsAndOrder extends Exercise {
    static final int REPLICAS = 3;

    /** The minimum number of records for each key. Fewer records would not demonstrate an order. */
    static final int MIN_RECORDS_PER_KEY = 3;

    private static final List<String> KEYS = List.of("ana", "ben", "cleo");

    /** The length limit keeps the regular expression from scanning a long word again from each of its characters. */
    private static final Pattern PAIR = Pattern.compile("(\\S{1,40}?)\\s*[=:]\\s*(\\d{1,4})");

    private static final AnswerType<Set<String>> SOME_KEYS = new AnswerType<>(
                    "some of the keys, or none",
                    // This example reveals nothing, because the right answer never lists all three keys.
                    "$ana $ben $cleo",
                    (given, answer) -> Optional.<Set<String>>of(
                                    new TreeSet<>(answer.equals("none") ? List.of() : AnswerType.words(answer)))
                            .filter(keys(given)::containsAll))
            .matching("none|(($ana|$ben|$cleo)([ ,]+|$))+");
    static final Question<Map<String, Integer>> PARTITIONS_BEFORE = new Question<>(
            "partitions-before",
            "Which partition does each key choose?",
            new AnswerType<>(
                            "KEY=PARTITION for each of the three keys",
                            "$ana=0 $ben=0 $cleo=0",
                            TopicsAndOrder::parseKeyPartitionPairs)
                    .matching("$ana=\\d{1,4}[ ,]+$ben=\\d{1,4}[ ,]+$cleo=\\d{1,4}"));
    static final Question<Set<String>> MOVING_KEYS = new Question<>(
            "moving-keys", "Which keys choose another partition once there are more of them?", SOME_KEYS);
    static final Question<String> ORDER_WITHIN = new Question<>(
            "order-within",
            "Within what does Kafka keep the order: topic, key or partition?",
            AnswerType.oneOf("topic", "key", "partition"));
    static final Question<Set<String>> STILL_IN_ORDER =
            new Question<>("still-in-order", "Whose records, old and new, are still kept in order?", SOME_KEYS);

    /** How long to wait for records, because a submission runs its next line at once, while its producer may still be sending. */
    private static final Duration ARRIVAL_TIMEOUT = Duration.ofSeconds(2);

    public TopicsAndOrder() {
        super(named("kafka/topics-and-order")
                .on(KRaft.combined(3))
                .given(TopicsAndOrder::draw)
                .asks(PARTITIONS_BEFORE, MOVING_KEYS, ORDER_WITHIN, STILL_IN_ORDER)
                .inspect(TopicsAndOrder::inspect));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        Predicate<Evidence> movesAreUnanswered =
                e -> MOVING_KEYS.answers(e).stream().noneMatch(answer -> isInTime(e.history(), answer));
        return Optional.of(new PartialCredit()
                .shares(
                        3,
                        "partitions-were-foretold",
                        "moves-were-foretold",
                        "order-is-per-partition",
                        "moved-keys-lost-their-order")
                .shares(
                        2,
                        "topic-has-its-shape",
                        "every-event-has-a-key",
                        "partitions-were-added-later",
                        "events-count-up")
                .independent(
                        "partitions-were-foretold",
                        "partitions-were-added-later",
                        "events-count-up",
                        "moves-were-foretold",
                        "moved-keys-lost-their-order")
                .onlyAfter(
                        "partitions-were-added-later",
                        e -> e.last(Event.TopicSeen.class).partitions().size()
                                > e.given().number("partitions"),
                        "the topic has no more partitions than at first")
                .excused(
                        "partitions-were-added-later",
                        e -> movesAreUnanswered.test(e) && OrderChecks.wasWrittenBeforeAndAfter(e))
                .excused("events-count-up", e -> movesAreUnanswered.test(e) && OrderChecks.allEventsCountUp(e))
                .predictsFrom(
                        "partitions-were-foretold",
                        PARTITIONS_BEFORE,
                        e -> keys(e.given()).stream()
                                .collect(Collectors.toMap(
                                        key -> key,
                                        key -> partition(key, e.given().number("partitions")))))
                .predictsFrom("moves-were-foretold", MOVING_KEYS, e -> keysByMovement(e.given(), true))
                .predictsFrom("moved-keys-lost-their-order", STILL_IN_ORDER, e -> keysByMovement(e.given(), false)));
    }

    private static Set<String> keysByMovement(Given given, boolean isMoving) {
        return keys(given).stream()
                .filter(key -> isMoving
                        == (partition(key, given.number("partitions")) != partition(key, given.number("more"))))
                .collect(Collectors.toSet());
    }

    /** Draws until some keys move when partitions are added, some stay, and not all start in one partition, so that guessing fails. */
    private static Given.Drawing draw(Given.Drawing draw) {
        draw.word("topic", "orders-").number("partitions", 3, 5);
        while (true) {
            draw.number("more", 6, 8);
            KEYS.forEach(key -> draw.word(key, key + "-"));
            Given given = draw.soFar();
            int before = given.number("partitions");
            long moving = keysByMovement(given, true).size();
            if (moving > 0
                    && moving < KEYS.size()
                    && keys(given).stream()
                                    .map(key -> partition(key, before))
                                    .distinct()
                                    .count()
                            > 1) {
                return draw;
            }
        }
    }

    static List<String> keys(Given given) {
        return KEYS.stream().map(given::value).toList();
    }

    /** The default partitioner: murmur2 of the key's bytes, modulo the number of partitions. */
    static int partition(String key, int partitions) {
        return org.apache.kafka.common.utils.Utils.toPositive(
                        org.apache.kafka.common.utils.Utils.murmur2(key.getBytes(UTF_8)))
                % partitions;
    }

    private static Optional<Map<String, Integer>> parseKeyPartitionPairs(Given given, String answer) {
        Map<String, Integer> partitions = new LinkedHashMap<>();
        PAIR.matcher(String.join(" ", AnswerType.words(answer)))
                .results()
                .forEach(pair -> partitions.put(pair.group(1), Integer.parseInt(pair.group(2))));
        return Optional.of(partitions).filter(found -> found.keySet().equals(Set.copyOf(keys(given))));
    }

    @Override
    public Map<String, String> situation(Bench bench, String question) throws ExecutionException, InterruptedException {
        Event.TopicSeen topic = TopicProbe.current(bench, bench.given().value("topic"));
        if (question.equals(MOVING_KEYS.id())) {
            awaitRecords(bench, topic, partition -> 0);
        }
        return TopicAtPrediction.toStoredState(topic, TopicProbe.ends(bench.admin(), topic));
    }

    private static List<Event> inspect(Bench bench) throws ExecutionException, InterruptedException {
        Event.TopicSeen topic = TopicProbe.current(bench, bench.given().value("topic"));
        Optional<TopicAtPrediction> topicAtPrediction = TopicAtPrediction.beforeMorePartitions(
                        Evidence.of(bench.history()))
                .filter(each -> each.isOf(topic));
        if (topicAtPrediction.isPresent()) {
            awaitRecords(bench, topic, topicAtPrediction.get()::endOffset);
        }
        return List.of(topic, log(bench, topic));
    }

    /** Waits until each key has enough records. Only a learner who has sent too few records waits for the whole timeout. */
    private static void awaitRecords(Bench bench, Event.TopicSeen topic, IntToLongFunction before)
            throws InterruptedException {
        List<String> keys = keys(bench.given());
        Eventually.holds(
                ARRIVAL_TIMEOUT,
                () -> mayHaveArrived(keys, before, TopicProbe.ends(bench.admin(), topic))
                        && haveArrived(keys, before, topic, log(bench, topic)));
    }

    private static Event.LogSeen log(Bench bench, Event.TopicSeen topic)
            throws ExecutionException, InterruptedException {
        return TopicProbe.log(bench.admin(), bench.cluster().bootstrapServers(), topic, bench.clock());
    }

    /** A cheap first test of whether the records have arrived. It uses only end offsets, so it cannot distinguish the keys. */
    static boolean mayHaveArrived(List<String> keys, IntToLongFunction before, Map<TopicPartition, Long> ends) {
        return ends.entrySet().stream().allMatch(end -> {
            int number = end.getKey().partition();
            return end.getValue()
                    >= before.applyAsLong(number)
                            + MIN_RECORDS_PER_KEY
                                    * keys.stream()
                                            .filter(key -> partition(key, ends.size()) == number)
                                            .count();
        });
    }

    static boolean haveArrived(List<String> keys, IntToLongFunction before, Event.TopicSeen topic, Event.LogSeen log) {
        int partitions = topic.partitions().size();
        return partitions == 0
                || keys.stream().allMatch(key -> {
                    int expectedPartition = partition(key, partitions);
                    return log.of(key).stream()
                                    .filter(entry -> entry.partition() == expectedPartition
                                            && entry.offset() >= before.applyAsLong(expectedPartition))
                                    .count()
                            >= MIN_RECORDS_PER_KEY;
                });
    }

    @Override
    public List<String> questionsDueBefore(Given given, String input) {
        boolean namesTopic = given.fill(input).contains(given.value("topic")) || input.contains("given(\"topic\")");
        if (!namesTopic || input.startsWith("void ")) {
            return List.of();
        }
        if (input.contains("console-producer") || input.contains(".send(")) {
            return List.of(PARTITIONS_BEFORE.id());
        }
        boolean addsPartitions =
                (input.contains("--alter") && input.contains("--partitions")) || input.contains(".createPartitions(");
        return addsPartitions ? List.of(MOVING_KEYS.id()) : List.of();
    }

    @Override
    public boolean isInTime(History history, Event.Predicted answer) {
        TopicAtPrediction topicState = new TopicAtPrediction(answer);
        if (answer.question().equals(MOVING_KEYS.id())) {
            return topicState.hasInitialPartitionCount(history.given());
        }
        return !answer.question().equals(PARTITIONS_BEFORE.id()) || topicState.hasNoEvents();
    }

    @Override
    public List<Check> checks() {
        String shapeCheckId = "topic-has-its-shape";
        String keysCheckId = "every-event-has-a-key";
        String addedPartitionsCheckId = "partitions-were-added-later";
        String movingKeysCheckId = "moves-were-foretold";
        return List.of(
                check(
                                shapeCheckId,
                                "the topic has all its partitions, three replicas each",
                                TopicChecks::judgePartitionAndReplicaCounts)
                        .onFailure("The topic has the wrong number of partitions or replicas.")
                        .onFailure("there is no topic of that name", "The topic does not exist.")
                        .onFailure("partition {0} of {1} has {2}", "The topic's replication factor is {2}.")
                        .onFailure(
                                TopicChecks.NOT_ADDED_YET,
                                "Partitions have not been added yet. Add them after you have answered moving-keys.")
                        .onFailure("the topic has {0}", "The topic's number of partitions is {0}."),
                check(keysCheckId, "every record has a key, and each key has records", TopicChecks::everyEventHasAKey)
                        .onFailure("Some records have no key.")
                        .onFailure("none with {0}", "Some of the keys have no records."),
                check(
                                "partitions-were-foretold",
                                "you predicted the partition of each key",
                                TopicChecks::partitionsWerePredicted)
                        .onFailure("The first records were not written as the task describes.")
                        .onFailure(
                                "your answer is locked in before the first record with key {0}",
                                "You answered after the records had been written.")
                        .after(keysCheckId),
                check(
                                addedPartitionsCheckId,
                                "partitions were added to the topic after it had records",
                                TopicChecks::partitionsWereAdded)
                        .onFailure("Partitions were not added at the step that the task describes.")
                        .after(shapeCheckId),
                check(
                                "events-count-up",
                                "each key's records count up within each partition",
                                OrderChecks::eventsCountUp)
                        .onFailure("The records of a key were not written as the task describes.")
                        .onFailure("{0} of them", "A key has too few records.")
                        .onFailure(
                                "they are in {0} partitions: was one chosen by hand?",
                                "The records of one key are in several partitions.")
                        .onFailure("in partition {0}, {1} comes after {2}", "The values of a key are out of order.")
                        .after(addedPartitionsCheckId),
                check(
                                movingKeysCheckId,
                                "you predicted which keys choose another partition",
                                OrderChecks::movesWerePredicted)
                        .onFailure("A later record is not in the partition that its key now selects.")
                        .onFailure("{0} of them", "Too few records were written after you added partitions.")
                        .after(addedPartitionsCheckId),
                check(
                        "order-is-per-partition",
                        "you know where Kafka guarantees order",
                        OrderChecks::orderIsPerPartition),
                check(
                                "moved-keys-lost-their-order",
                                "you know whose records are still in order",
                                OrderChecks::movedKeysLostOrder)
                        .after(movingKeysCheckId));
    }
}
