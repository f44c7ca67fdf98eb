package quorumbook.labs.kafka.topicsandorder;

import static quorumbook.labs.kafka.topicsandorder.TopicsAndOrder.MIN_RECORDS_PER_KEY;
import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.stopWith;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Prediction;

/** Checks the order of each key's records, and the effect of adding partitions on that order. */
final class OrderChecks {
    private OrderChecks() {}

    /** A key's records before and after the learner predicted which keys will move to another partition (the question moving-keys). */
    private record KeyRecords(String key, List<Event.LogEntry> before, List<Event.LogEntry> after) {}

    private static List<KeyRecords> recordsByKey(Evidence evidence) {
        Event.TopicSeen topic = evidence.last(Event.TopicSeen.class);
        Event.LogSeen log = evidence.last(Event.LogSeen.class);
        TopicAtPrediction topicState =
                require(TopicAtPrediction.beforeMorePartitions(evidence), "moving-keys has no answer");
        return TopicsAndOrder.keys(evidence.given()).stream()
                .map(key -> new KeyRecords(
                        key,
                        log.of(key).stream()
                                .filter(entry -> topicState.alreadyContained(topic, entry))
                                .toList(),
                        log.of(key).stream()
                                .filter(entry -> !topicState.alreadyContained(topic, entry))
                                .toList()))
                .toList();
    }

    static Failure failureShowingLog(Evidence evidence, String expected, Object... arguments) {
        return evidence.expected(expected, arguments)
                .at(Event.LogSeen.class)
                .see(
                        "kafka-console-consumer --topic {0} --from-beginning --timeout-ms 3000 --formatter-property print.key=true --formatter-property print.partition=true",
                        evidence.given("topic"));
    }

    private static long countPartitions(List<Event.LogEntry> entries) {
        return entries.stream().map(Event.LogEntry::partition).distinct().count();
    }

    static Verdict eventsCountUp(Evidence evidence) {
        for (KeyRecords records : recordsByKey(evidence)) {
            if (records.before().size() < MIN_RECORDS_PER_KEY) {
                return failureShowingLog(
                                evidence,
                                "{0} records or more with key {1} before question moving-keys was answered",
                                MIN_RECORDS_PER_KEY,
                                records.key())
                        .needsReset()
                        .actual("{0} of them", records.before().size());
            }
            if (countPartitions(records.before()) > 1) {
                return failureShowingLog(
                                evidence,
                                "the records with key {0} in one partition before partitions were added",
                                records.key())
                        .needsReset()
                        .actual(
                                "they are in {0} partitions: was one chosen by hand?",
                                countPartitions(records.before()));
            }
            Failure failure = failureShowingLog(
                    evidence, "the records with key {0} count 1, 2, 3 and so on, in this order", records.key());
            requireCounting(records.before(), failure);
            requireCounting(
                    Stream.concat(records.before().stream(), records.after().stream())
                            .toList(),
                    failure);
        }
        return pass("each key's records count up in each partition");
    }

    /** Whether each key has records in its partition under both the initial and the final partition count. Needs no prediction. */
    static boolean wasWrittenBeforeAndAfter(Evidence evidence) {
        Event.LogSeen log = evidence.last(Event.LogSeen.class);
        return TopicsAndOrder.keys(evidence.given()).stream()
                .allMatch(key -> Stream.of("partitions", "more")
                        .map(count ->
                                TopicsAndOrder.partition(key, evidence.given().number(count)))
                        .allMatch(expectedPartition ->
                                log.of(key).stream().anyMatch(entry -> entry.partition() == expectedPartition)));
    }

    /** Whether each key has enough records, whose values count up. Needs no prediction. */
    static boolean allEventsCountUp(Evidence evidence) {
        List<List<Event.LogEntry>> byKey = TopicsAndOrder.keys(evidence.given()).stream()
                .map(evidence.last(Event.LogSeen.class)::of)
                .toList();
        byKey.forEach(entries ->
                requireCounting(entries, failureShowingLog(evidence, "each key's records count up in each partition")));
        return byKey.stream().allMatch(entries -> entries.size() >= MIN_RECORDS_PER_KEY);
    }

    /** The values must be 1 to n, and rise within each partition. */
    private static void requireCounting(List<Event.LogEntry> entries, Failure failure) {
        List<String> values = entries.stream().map(Event.LogEntry::value).toList();
        if (!IntStream.rangeClosed(1, values.size())
                .mapToObj(Integer::toString)
                .allMatch(Set.copyOf(values)::contains)) {
            throw stopWith(failure.needsReset().actual("the values {0}", values));
        }
        Map<Integer, Integer> last = new HashMap<>();
        for (Event.LogEntry entry : entries) {
            int value = Integer.parseInt(entry.value());
            Integer previous = last.put(entry.partition(), value);
            if (previous != null && previous > value) {
                throw stopWith(failure.needsReset()
                        .actual("in partition {0}, {1} comes after {2}", entry.partition(), value, previous));
            }
        }
    }

    static Verdict movesWerePredicted(Evidence evidence) {
        Set<String> moved = new TreeSet<>();
        int partitions = evidence.given().number("more");
        for (KeyRecords records : recordsByKey(evidence)) {
            if (records.before().isEmpty() || records.after().size() < MIN_RECORDS_PER_KEY) {
                return failureShowingLog(
                                evidence,
                                "{0} records or more with key {1} after partitions were added",
                                MIN_RECORDS_PER_KEY,
                                records.key())
                        .actual("{0} of them", records.after().size());
            }
            int expectedPartition = TopicsAndOrder.partition(records.key(), partitions);
            int oldPartition = records.before().get(0).partition();
            Failure failure = failureShowingLog(
                    evidence,
                    "later records with key {0} are in partition {2}, which that key selects among {1} partitions",
                    records.key(),
                    partitions,
                    expectedPartition);
            // One record in the new partition is enough, since a producer can get outdated metadata from a broker that
            // lags.
            if (records.after().stream().noneMatch(entry -> entry.partition() == expectedPartition)) {
                return failure.actual(
                        "none of them is there: they were sent before partitions were added, or by a producer with old metadata");
            }
            for (Event.LogEntry entry : records.after()) {
                if (entry.partition() != expectedPartition && entry.partition() != oldPartition) {
                    return failure.needsReset()
                            .actual("one is in partition {0}: was that chosen by hand?", entry.partition());
                }
            }
            if (oldPartition != expectedPartition) {
                moved.add(records.key());
            }
        }
        return TopicsAndOrder.MOVING_KEYS
                .answer(evidence)
                .compare(moved, "these keys moved to another partition: {0}", moved);
    }

    static Verdict orderIsPerPartition(Evidence evidence) {
        Prediction<String> prediction = TopicsAndOrder.ORDER_WITHIN.answer(evidence);
        return prediction.compare(
                "partition",
                prediction.value().equals("topic")
                        ? "partitions are read in parallel, so records in different partitions have no order"
                        : "a key keeps its order only while all its records go to the same place");
    }

    static Verdict movedKeysLostOrder(Evidence evidence) {
        Event.LogSeen log = evidence.last(Event.LogSeen.class);
        Set<String> inOrder = TopicsAndOrder.keys(evidence.given()).stream()
                .filter(key -> countPartitions(log.of(key)) == 1)
                .collect(Collectors.toCollection(TreeSet::new));
        return TopicsAndOrder.STILL_IN_ORDER
                .answer(evidence)
                .compare(inOrder, "these keys have all their records in one partition: {0}", inOrder);
    }
}
