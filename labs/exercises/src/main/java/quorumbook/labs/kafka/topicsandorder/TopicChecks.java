package quorumbook.labs.kafka.topicsandorder;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.stopWith;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Prediction;

/** Checks the topic's partitions and replicas, and the partition of each key's first record. */
final class TopicChecks {
    static final String NOT_ADDED_YET = "the topic still has its first {0}";

    private TopicChecks() {}

    private static Failure failureShowingTopic(Evidence evidence, String expected, Object... arguments) {
        return evidence.expected(expected, arguments)
                .see("kafka-topics --describe --topic {0}", evidence.given("topic"));
    }

    static Verdict judgePartitionAndReplicaCounts(Evidence evidence) {
        Event.TopicSeen topic = evidence.last(Event.TopicSeen.class);
        int partitionCount = topic.partitions().size();
        if (partitionCount == 0) {
            return evidence.expected("topic {0}", topic.topic())
                    .see("kafka-topics --list")
                    .at(topic)
                    .actual("there is no topic of that name");
        }
        for (Event.Partition partition : topic.partitions()) {
            if (partition.replicas() != TopicsAndOrder.REPLICAS) {
                Failure failure = failureShowingTopic(
                                evidence, "{0} replicas for each partition", TopicsAndOrder.REPLICAS)
                        .at(topic)
                        .needsReset();
                return partitionCount == 1 && partition.replicas() == 1
                        ? failure.actual(
                                "one partition with one replica, which is what a broker creates by itself when a client uses an unknown topic")
                        : failure.actual(
                                "partition {0} of {1} has {2}",
                                partition.number(), partitionCount, partition.replicas());
            }
        }
        int wanted = evidence.given().number("more");
        boolean hasFirstCount = partitionCount == evidence.given().number("partitions");
        return partitionCount == wanted
                ? pass("{0} partitions, {1} replicas each", partitionCount, TopicsAndOrder.REPLICAS)
                : failureShowingTopic(evidence, "{0} partitions in the end", wanted)
                        .at(topic)
                        .needsResetIf(partitionCount > wanted)
                        .actual(hasFirstCount ? NOT_ADDED_YET : "the topic has {0}", partitionCount);
    }

    static Verdict everyEventHasAKey(Evidence evidence) {
        Event.LogSeen log = evidence.last(Event.LogSeen.class);
        List<String> keys = TopicsAndOrder.keys(evidence.given());
        long keyless =
                log.entries().stream().filter(entry -> entry.key().isEmpty()).count();
        if (keyless > 0) {
            return OrderChecks.failureShowingLog(evidence, "a key in every record")
                    .needsReset()
                    .actual(
                            "{0} of {1} without a key; such records go where the producer likes",
                            keyless, log.entries().size());
        }
        List<String> missing =
                keys.stream().filter(key -> log.of(key).isEmpty()).toList();
        return missing.isEmpty()
                ? pass("{0} records, all with a key", log.entries().size())
                : OrderChecks.failureShowingLog(evidence, "records with the keys {0}", keys)
                        .actual("none with {0}", missing);
    }

    static Verdict partitionsWerePredicted(Evidence evidence) {
        Event.TopicSeen topic = evidence.last(Event.TopicSeen.class);
        Event.LogSeen log = evidence.last(Event.LogSeen.class);
        List<String> keys = TopicsAndOrder.keys(evidence.given());
        int partitions = evidence.given().number("partitions");
        TopicAtPrediction topicState = TopicAtPrediction.of(
                        evidence,
                        TopicsAndOrder.PARTITIONS_BEFORE,
                        each -> keys.stream()
                                .flatMap(key -> log.of(key).stream())
                                .noneMatch(entry -> each.alreadyContained(topic, entry)))
                .orElseThrow(() -> stopWith(TopicsAndOrder.PARTITIONS_BEFORE.unanswered(evidence)));
        Prediction<Map<String, Integer>> prediction =
                TopicsAndOrder.PARTITIONS_BEFORE.read(evidence, topicState.answer());
        for (String key : keys) {
            List<Event.LogEntry> entries = log.of(key);
            require(!entries.isEmpty(), "no record with the key {0} was read", key);
            int expectedPartition = TopicsAndOrder.partition(key, partitions);
            // If the value 1 was sent twice, use the record in the expected partition. A separate check,
            // events-count-up, judges duplicates.
            int first = entries.stream()
                    .filter(entry -> entry.value().equals("1"))
                    .min(Comparator.comparing(entry -> entry.partition() != expectedPartition))
                    .orElse(entries.get(0))
                    .partition();
            if (entries.stream().anyMatch(entry -> topicState.alreadyContained(topic, entry))) {
                return evidence.expected("your answer is locked in before the first record with key {0}", key)
                        .at(topicState.answer())
                        .needsReset()
                        .actual("such records were there already");
            }
            if (first != expectedPartition) {
                return OrderChecks.failureShowingLog(
                                evidence,
                                "the first record with key {0} is in partition {2}, which that key selects among {1} partitions",
                                key,
                                partitions,
                                expectedPartition)
                        .needsReset()
                        .actual(
                                "it is in partition {0}: were there other partitions then, or was one chosen by hand?",
                                first);
            }
            if (!Objects.equals(prediction.value().get(key), expectedPartition)) {
                return prediction
                        .wrong()
                        .see("kafka-get-offsets --topic {0}", topic.topic())
                        .actual("the records with key {0} went to partition {1}", key, expectedPartition);
            }
        }
        return prediction.right(
                "the keys went to these partitions: {0}", prediction.value().entrySet());
    }

    static Verdict partitionsWereAdded(Evidence evidence) {
        Event.TopicSeen topic = evidence.last(Event.TopicSeen.class);
        int initialPartitionCount = evidence.given().number("partitions");
        TopicAtPrediction topicState = TopicAtPrediction.beforeMorePartitions(evidence)
                .orElseThrow(() -> stopWith(TopicsAndOrder.MOVING_KEYS.unanswered(evidence)));
        if (!topicState.isOf(topic)) {
            return failureShowingTopic(
                            evidence, "partitions are added to the topic that was there when you answered moving-keys")
                    .at(topic)
                    .needsReset()
                    .actual(
                            topicState.partitions() > 0
                                    ? "another topic of the same name, created later"
                                    : "there was no such topic yet when question moving-keys was answered");
        }
        return topicState.partitions() == initialPartitionCount
                ? pass(
                        "{0} partitions then, {1} now",
                        initialPartitionCount, topic.partitions().size())
                : failureShowingTopic(evidence, "{0} partitions when you answer moving-keys", initialPartitionCount)
                        .at(topicState.answer())
                        .needsReset()
                        .actual("{0} partitions", topicState.partitions());
    }
}
