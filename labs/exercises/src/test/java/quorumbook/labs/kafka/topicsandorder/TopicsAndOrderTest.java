package quorumbook.labs.kafka.topicsandorder;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.Judging;

class TopicsAndOrderTest {
    private static final Instant NOW = Instant.EPOCH;
    private final Given given = new TopicsAndOrder().given(5);
    private final String topic = given.value("topic");
    private final int before = given.number("partitions");
    private final int after = given.number("more");
    private final List<String> keys = TopicsAndOrder.keys(given);
    private final String moving = keys.stream().filter(this::moves).collect(Collectors.joining(" "));
    private final String staying = keys.stream().filter(key -> !moves(key)).collect(Collectors.joining(" "));

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2, 3, 42, 4711})
    void everyDrawHasAMovingAndAStayingKeyAndTwoApart(long seed) {
        Given drawn = new TopicsAndOrder().given(seed);
        List<String> names = TopicsAndOrder.keys(drawn);
        int few = drawn.number("partitions");
        int more = drawn.number("more");

        assertThat(names).anyMatch(key -> TopicsAndOrder.partition(key, few) != TopicsAndOrder.partition(key, more));
        assertThat(names).anyMatch(key -> TopicsAndOrder.partition(key, few) == TopicsAndOrder.partition(key, more));
        assertThat(names.stream().map(key -> TopicsAndOrder.partition(key, few)).distinct())
                .hasSizeGreaterThan(1);
        assertThat(new TopicsAndOrder().given(seed)).isEqualTo(drawn);
    }

    @Test
    void acceptsTheWholeExperiment() {
        History history = new Story().right();

        assertThat(new TopicsAndOrder().checks())
                .allSatisfy(check ->
                        assertThat(check.judge().apply(history)).as(check.id()).isInstanceOf(Verdict.Pass.class));
    }

    @Test
    void aSecondEventThatCountsOneDoesNotFailARightPrediction() {
        Story story = new Story();
        story.right();
        String key = keys.stream().filter(this::moves).findFirst().orElseThrow();
        story.log.add(0, new Event.LogEntry(TopicsAndOrder.partition(key, after), 99, Optional.of(key), "1"));

        assertThat(judged("partitions-were-foretold", story.seen())).isInstanceOf(Verdict.Pass.class);
        assertThat(judged("events-count-up", story.seen())).isInstanceOf(Verdict.Fail.class);
    }

    @Test
    void refusesTheUntouchedLab() {
        Story story = new Story();
        story.partitions = 0;
        History history = story.seen();

        assertThat(fail(judged("topic-has-its-shape", history)).actual()).contains("no topic");
        assertThat(judged("every-event-has-a-key", history)).isInstanceOf(Verdict.Fail.class);
        assertThat(judged("order-is-per-partition", history)).isInstanceOf(Verdict.Fail.class);
    }

    @Test
    void cannotTellWithoutALook() {
        History history = new History(given, List.of());

        assertThat(judged("topic-has-its-shape", history)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("every-event-has-a-key", history)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("partitions-were-foretold", history)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("partitions-were-added-later", history)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("events-count-up", history)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("moves-were-foretold", history)).isInstanceOf(Verdict.Unknown.class);
        assertThat(judged("moved-keys-lost-their-order", history)).isInstanceOf(Verdict.Unknown.class);
    }

    @Test
    void recognisesATopicThatABrokerCreatedByItself() {
        Story story = new Story();
        story.partitions = 1;
        story.replicas = 1;

        assertThat(fail(judged("topic-has-its-shape", story.seen())).actual()).contains("by itself");
    }

    @Test
    void refusesPartitionsThatWereNotAdded() {
        assertThat(fail(judged("topic-has-its-shape", new Story().seen())).actual())
                .isEqualTo("the topic still has its first " + before);
    }

    @Test
    void refusesAnEventWithoutAKey() {
        Story story = new Story();
        story.log.add(new Event.LogEntry(0, 0, Optional.empty(), "1"));

        assertThat(fail(judged("every-event-has-a-key", story.seen())).actual()).contains("without a key");
    }

    @Test
    void namesTheKeysWithoutEvents() {
        Story story = new Story().send(keys.get(0), 1);

        assertThat(fail(judged("every-event-has-a-key", story.seen())).actual()).contains(keys.get(1), keys.get(2));
    }

    @Test
    void whoRepeatsAnAnswerHasNotTakenItBack() {
        Story story = new Story();
        story.right();
        story.sealed("partitions-before", rightPartitions()).sealed("moving-keys", moving);

        assertThat(new TopicsAndOrder().checks())
                .allSatisfy(check -> assertThat(check.judge().apply(story.seen()))
                        .as(check.id())
                        .isInstanceOf(Verdict.Pass.class));
    }

    @Test
    void whoGivesAnotherAnswerInBetweenHasTakenTheFirstOneBack() {
        History history = new Story()
                .sealed("partitions-before", rightPartitions())
                .sealed("partitions-before", "0")
                .threeEach(1)
                .sealed("partitions-before", rightPartitions())
                .seen();

        assertThat(fail(judged("partitions-were-foretold", history)).actual()).contains("were there already");
    }

    @Test
    void refusesAnAnswerThatWasReadOff() {
        History history = new Story()
                .threeEach(1)
                .sealed("partitions-before", rightPartitions())
                .seen();

        assertThat(fail(judged("partitions-were-foretold", history)).actual()).contains("were there already");
    }

    @Test
    void refusesAWrongPartition() {
        String wrong = keys.stream()
                .map(key -> key + "=" + (TopicsAndOrder.partition(key, before) + 1) % before)
                .collect(Collectors.joining(" "));
        History history =
                new Story().sealed("partitions-before", wrong).threeEach(1).seen();

        assertThat(fail(judged("partitions-were-foretold", history)).expected()).contains("your prediction");
    }

    @Test
    void refusesAPartitionChosenByHand() {
        String byHand = keys.stream().map(key -> key + "=0").collect(Collectors.joining(" "));
        Story story = new Story().sealed("partitions-before", byHand);
        keys.forEach(key -> story.put(0, key, 1));

        assertThat(fail(judged("partitions-were-foretold", story.seen())).actual())
                .contains("by hand");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "all to 0", "nobody=1"})
    void refusesAnAnswerWithoutAPartitionForEachKey(String answer) {
        History history =
                new Story().sealed("partitions-before", answer).threeEach(1).seen();

        assertThat(fail(judged("partitions-were-foretold", history)).expected()).contains("three keys");
    }

    @Test
    @Timeout(60) // Linear time is far below this on any machine, and quadratic time far above.
    void aStrangersAnswerIsReadSoonHoweverLongItIs() {
        assertThat(TopicsAndOrder.PARTITIONS_BEFORE.type().parse(given, "a".repeat(300_000)))
                .isEmpty();
    }

    @Test
    void anAnswerSealedForATopicThatWasDeletedLaterIsStillSealedBefore() {
        Story story = new Story().threeEach(1).sealed("partitions-before", rightPartitions());
        story.recreate();

        assertThat(judged("partitions-were-foretold", story.threeEach(1).seen()))
                .isInstanceOf(Verdict.Pass.class);
    }

    @Test
    void refusesATopicThatHadAllPartitionsFromTheBeginning() {
        Story story = new Story();
        story.partitions = after;
        story.threeEach(1).sealed("moving-keys", moving).threeEach(4);

        assertThat(fail(judged("partitions-were-added-later", story.seen())).actual())
                .isEqualTo(after + " partitions; /reset starts again");
    }

    @Test
    void refusesATopicThatWasCreatedAgainWithMorePartitions() {
        Story story = new Story().threeEach(1).sealed("moving-keys", moving);
        story.recreate();
        story.partitions = after;

        assertThat(fail(judged("partitions-were-added-later", story.threeEach(1).seen()))
                        .actual())
                .contains("another topic");
    }

    @Test
    void saysWhenTheAnswerCameBeforeTheTopic() {
        Story story = new Story();
        story.partitions = 0;
        story.sealed("moving-keys", moving);
        story.recreate();
        story.partitions = after;

        assertThat(fail(judged("partitions-were-added-later", story.threeEach(1).seen()))
                        .actual())
                .contains("no such topic yet");
    }

    @Test
    void refusesTooFewEventsBefore() {
        Story story = new Story();
        keys.forEach(key -> story.send(key, 1));
        story.sealed("moving-keys", moving).grow();

        assertThat(fail(judged("events-count-up", story.threeEach(2).seen())).actual())
                .isEqualTo("1 of them; /reset starts again");
    }

    @Test
    void refusesALaterEventWhosePartitionWasChosenByHand() {
        Story story = new Story();
        keys.forEach(key -> story.send(key, 1).send(key, 2));
        keys.forEach(key -> story.put(before - 1, key, 3));
        story.sealed("moving-keys", moving);

        assertThat(fail(judged("events-count-up", story.seen())).actual()).contains("by hand");
    }

    @Test
    void refusesEventsThatCountDown() {
        Story story = new Story();
        keys.forEach(key -> LongStream.of(3, 2, 1).forEach(value -> story.send(key, (int) value)));
        story.sealed("moving-keys", moving);

        assertThat(fail(judged("events-count-up", story.seen())).actual()).contains("2 comes after 3");
    }

    @Test
    void refusesEventsThatStartAgainAtOne() {
        History history = new Story()
                .threeEach(1)
                .sealed("moving-keys", moving)
                .grow()
                .threeEach(1)
                .seen();

        assertThat(fail(judged("events-count-up", history)).actual()).contains("the values");
    }

    @Test
    void refusesTooFewEventsAfter() {
        History history =
                new Story().threeEach(1).sealed("moving-keys", moving).grow().seen();

        assertThat(fail(judged("moves-were-foretold", history)).actual()).isEqualTo("0 of them");
    }

    @Test
    void refusesAProducerThatHadNotHeardOfTheNewPartitions() {
        Story story = new Story().threeEach(1).sealed("moving-keys", moving).threeEach(4);
        story.grow();

        assertThat(fail(judged("moves-were-foretold", story.seen())).actual()).contains("old metadata");
    }

    @Test
    void acceptsAProducerThatHeardOfTheNewPartitionsInBetween() {
        Story story = new Story().threeEach(1).sealed("moving-keys", moving).threeEach(4);
        story.grow();

        assertThat(judged("moves-were-foretold", story.threeEach(7).seen())).isInstanceOf(Verdict.Pass.class);
    }

    @Test
    void acceptsAProducerThatForgotTheNewPartitionsAgain() {
        Story story =
                new Story().threeEach(1).sealed("moving-keys", moving).grow().threeEach(4);
        keys.forEach(key -> story.put(TopicsAndOrder.partition(key, before), key, 7));

        assertThat(judged("moves-were-foretold", story.seen())).isInstanceOf(Verdict.Pass.class);
    }

    @Test
    void refusesTheWrongMovingKeys() {
        History all = experiment(String.join(" ", keys));
        History none = experiment("none");
        History nonsense = experiment("some");

        assertThat(fail(judged("moves-were-foretold", all)).actual()).contains(moving.split(" "));
        assertThat(fail(judged("moves-were-foretold", none)).expected()).contains("none");
        assertThat(fail(judged("moves-were-foretold", nonsense)).actual()).isEqualTo("your answer is [some]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"topic", "key", "everywhere"})
    void refusesOrderWithinAnythingElseThanAPartition(String answer) {
        History history = new Story().sealed("order-within", answer).seen();

        assertThat(judged("order-is-per-partition", history)).isInstanceOf(Verdict.Fail.class);
    }

    @Test
    void refusesTheClaimThatAKeyKeepsItsOrderAcrossTheChange() {
        Story story = new Story();
        story.inOrder = String.join(" ", keys);

        assertThat(fail(judged("moved-keys-lost-their-order", story.right())).actual())
                .contains(staying.split(" "));
    }

    private History experiment(String movingKeys) {
        return new Story()
                .threeEach(1)
                .sealed("moving-keys", movingKeys)
                .grow()
                .threeEach(4)
                .seen();
    }

    private boolean moves(String key) {
        return TopicsAndOrder.partition(key, before) != TopicsAndOrder.partition(key, after);
    }

    private String rightPartitions() {
        return keys.stream()
                .map(key -> key + "=" + TopicsAndOrder.partition(key, before))
                .collect(Collectors.joining(" "));
    }

    private static Verdict.Fail fail(Verdict verdict) {
        assertThat(verdict).isInstanceOf(Verdict.Fail.class);
        return (Verdict.Fail) verdict;
    }

    /** A topic as our look would find it. */
    private final class Story {
        private final List<Event> events = new ArrayList<>();
        private final List<Event.LogEntry> log = new ArrayList<>();
        private String inOrder = staying;
        private String id = "first";
        private int partitions = before;
        private int replicas = 3;

        History right() {
            sealed("partitions-before", rightPartitions());
            threeEach(1).sealed("moving-keys", moving).grow().threeEach(4);
            sealed("order-within", "partition").sealed("still-in-order", inOrder);
            return seen();
        }

        Story threeEach(int from) {
            IntStream.range(from, from + 3).forEach(value -> keys.forEach(key -> send(key, value)));
            return this;
        }

        Story send(String key, int value) {
            return put(TopicsAndOrder.partition(key, partitions), key, value);
        }

        Story put(int partition, String key, int value) {
            log.add(new Event.LogEntry(partition, end(partition), Optional.of(key), Integer.toString(value)));
            return this;
        }

        private long end(int partition) {
            return log.stream().filter(entry -> entry.partition() == partition).count();
        }

        Story grow() {
            partitions = after;
            return this;
        }

        void recreate() {
            id = "second";
            log.clear();
        }

        Story sealed(String question, String answer) {
            Map<String, String> situation = new LinkedHashMap<>();
            situation.put("topic-id", id);
            situation.put("partitions", Integer.toString(partitions));
            IntStream.range(0, partitions)
                    .forEach(partition -> situation.put("end-of-" + partition, Long.toString(end(partition))));
            events.add(new Event.Predicted(NOW, question, answer, situation));
            return this;
        }

        History seen() {
            events.add(new Event.TopicSeen(
                    NOW,
                    topic,
                    id,
                    IntStream.range(0, partitions)
                            .mapToObj(number -> new Event.Partition(number, replicas))
                            .toList()));
            events.add(new Event.LogSeen(
                    NOW,
                    topic,
                    log.stream()
                            .sorted(Comparator.comparingInt(Event.LogEntry::partition)
                                    .thenComparingLong(Event.LogEntry::offset))
                            .toList()));
            return new History(given, events);
        }
    }

    private static Verdict judged(String check, History history) {
        return Judging.verdict(new TopicsAndOrder(), check, history);
    }
}
