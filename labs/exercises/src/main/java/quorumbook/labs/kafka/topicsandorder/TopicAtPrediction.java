package quorumbook.labs.kafka.topicsandorder;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Question;

/** The state of the topic at the time of a prediction. */
record TopicAtPrediction(Event.Predicted answer) {
    private static final Note<String> TOPIC_ID = Note.text("topic-id");
    private static final Note<Long> PARTITIONS = Note.number("partitions");
    private static final Note<Long> END_OFFSET = Note.number("end-of-");

    static Map<String, String> toStoredState(Event.TopicSeen topic, Map<TopicPartition, Long> ends) {
        Map<String, String> state = new LinkedHashMap<>();
        TOPIC_ID.put(state, topic.id());
        PARTITIONS.put(state, (long) topic.partitions().size());
        ends.forEach((partition, end) -> END_OFFSET.of(partition.partition()).put(state, end));
        return state;
    }

    /**
     * The topic's state at the last answer to the question. If that answer repeats or corrects an earlier answer that satisfies
     * {@code inTime}, returns the state at the earlier answer.
     */
    static Optional<TopicAtPrediction> of(
            Evidence evidence, Question<?> question, Predicate<TopicAtPrediction> inTime) {
        List<TopicAtPrediction> answers = new ArrayList<>(
                question.answers(evidence).stream().map(TopicAtPrediction::new).toList());
        Collections.reverse(answers);
        return answers.stream()
                .takeWhile(each ->
                        each.answer().answer().equals(answers.get(0).answer().answer()))
                .filter(inTime)
                .findFirst()
                .or(() -> question.answerAtStep(evidence, each -> inTime.test(new TopicAtPrediction(each)))
                        .map(TopicAtPrediction::new));
    }

    static Optional<TopicAtPrediction> beforeMorePartitions(Evidence evidence) {
        return of(
                evidence,
                TopicsAndOrder.MOVING_KEYS,
                topicState -> topicState.hasInitialPartitionCount(evidence.given()));
    }

    boolean hasInitialPartitionCount(Given given) {
        return partitions() == given.number("partitions");
    }

    boolean hasNoEvents() {
        return IntStream.range(0, (int) partitions()).allMatch(partition -> endOffset(partition) == 0);
    }

    /** The number of partitions, or 0 if the topic did not exist. */
    long partitions() {
        return PARTITIONS.in(answer).orElse(0L);
    }

    /** Whether this state belongs to that topic. Compares ids, because a recreated topic has the same name. */
    boolean isOf(Event.TopicSeen topic) {
        return TOPIC_ID.in(answer).equals(Optional.of(topic.id()));
    }

    boolean alreadyContained(Event.TopicSeen topic, Event.LogEntry entry) {
        return isOf(topic) && entry.offset() < endOffset(entry.partition());
    }

    long endOffset(int partition) {
        return END_OFFSET.of(partition).in(answer).orElse(0L);
    }
}
