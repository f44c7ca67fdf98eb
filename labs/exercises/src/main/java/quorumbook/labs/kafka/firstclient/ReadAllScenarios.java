package quorumbook.labs.kafka.firstclient;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.fault.ClientLink;
import quorumbook.labs.fault.ConsumerLag;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.OrdinaryTopic;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.Worker;

/** The scenarios for {@code readAll}, each on a topic that the trial has filled. An instance represents one call. */
final class ReadAllScenarios {
    static final String KEEPS_POLLING = "readAll polls until it has all {0} values";
    static final String BOTH_PARTITIONS = "readAll returns the {1} values of both partitions";
    static final String EACH_VALUE = "readAll returns the value of each record once";

    /** More than the default of max.poll.records, so one poll cannot return them all. */
    private static final int MANY_RECORDS = 600;

    private static final int FEW_RECORDS = 7;
    private static final Duration WAIT_BEFORE_LATE_VALUES = Duration.ofSeconds(4);
    private static final Duration SLOW_REPLY = Duration.ofSeconds(7);

    private final Case run;
    private final String topic;
    private final List<String> expected;
    private final Worker consumer;
    private final String group;

    /** The values that the trial wrote to the topic during the call. */
    private List<String> lateValues = List.of();

    private ReadAllScenarios(Case run, String topic, List<String> expected, Worker consumer, String group) {
        this.run = run;
        this.topic = topic;
        this.expected = expected;
        this.consumer = consumer;
        this.group = group;
    }

    private static ReadAllScenarios onFilledTopic(Case run, int count) throws Exception {
        return onFilledTopic(
                run, "filled", values("order" + run.random().nextInt(1000), count), run.worker("consumer"));
    }

    private static ReadAllScenarios onFilledTopic(Case run, String purpose, List<String> values, Worker consumer)
            throws Exception {
        String topic = Topics.fresh(run, purpose, 1);
        // Equal values get different keys, so that a failure is about the values alone.
        AtomicInteger keys = new AtomicInteger();
        Topics.append(run.bench(), topic, 1, values, value -> "customer" + keys.incrementAndGet());
        return new ReadAllScenarios(run, topic, values, consumer.prepare(), topic + "-readers");
    }

    private ReadAllScenarios withAnotherGroup() {
        List<String> all =
                Stream.concat(expected.stream(), lateValues.stream()).sorted().toList();
        return new ReadAllScenarios(run, topic, all, consumer, topic + "-auditors");
    }

    static void manyRecords(Case run) throws Exception {
        ReadAllScenarios reading = onFilledTopic(run, MANY_RECORDS);
        reading.start();
        reading.expectAllValues();
    }

    static void equalValues(Case run) throws Exception {
        ReadAllScenarios reading =
                onFilledTopic(run, "filled", List.of("coffee", "tea", "tea"), run.worker("consumer"));
        reading.start();
        int returned = reading.sortedWithoutLate(reading.awaitValues()).size();
        // Report only counts. If the message named the values, the failure report would wrongly mark the offset commit
        // as the cause.
        run.expect(
                returned == reading.expected.size(),
                "readAll returns {0} values, of which two are equal",
                "it returned {1} of them",
                reading.expected.size(),
                returned);
    }

    /** Detects a program that keeps values, a count, a consumer or a group from one call to the next. */
    static void severalCalls(Case run) throws Exception {
        ReadAllScenarios first = onFilledTopic(run, 2);
        first.start();
        first.expectAllValues();
        ReadAllScenarios second = onFilledTopic(run, "other", values("invoice", 3), first.consumer);
        run.step("readAll is called again, for another topic", second::start);
        second.expectAllValuesAgain();
        ReadAllScenarios third = second.withAnotherGroup();
        run.step("readAll is called again, for the same topic and a new group", third::start);
        third.expectAllValuesAgain();
    }

    /** Writes no late values: they would rescue a program that waits for the offset {@code count - 1}, which neither partition has. */
    static void twoPartitions(Case run) throws Exception {
        String topic = Topics.fresh(run, "two", 2);
        List<String> values = values("order" + run.random().nextInt(1000), FEW_RECORDS);
        Topics.append(run.bench(), topic, 2, values);
        ReadAllScenarios reading =
                new ReadAllScenarios(run, topic, values, run.worker("consumer").prepare(), topic + "-readers");
        run.step("both partitions have records, and the offsets of each begin at 0", reading::start);
        run.await(
                Worker.CALL_TIMEOUT,
                reading::hasEnded,
                Boolean::booleanValue,
                BOTH_PARTITIONS,
                "it is still waiting, although the topic has no more records",
                values.size());
        reading.expectAllValues();
    }

    static void ordinaryRecords(Case run) throws Exception {
        OrdinaryTopic topic = new OrdinaryTopic(run, run.data());
        Worker consumer = run.worker("consumer");
        List<String> values = topic.values();
        List<String> returned = consumer.callForTexts(Call.of("readAll", topic.name(), topic.name(), values.size()));
        run.data().expectSame(EACH_VALUE, values, returned);
        if (run.data().has("a topic has no records")) {
            String empty = Topics.fresh(run, "empty", 1);
            run.data().expectSame(EACH_VALUE, List.of(), consumer.callForTexts(Call.of("readAll", empty, empty, 0)));
        }
    }

    static void afterASlowJoin(Case run) throws Exception {
        ReadAllScenarios reading = onFilledTopic(run, FEW_RECORDS);
        run.step("the broker does not answer for 7 s, so the first polls are empty", reading::startWhileTrafficIsHeld);
        reading.expectAllValuesOrException();
    }

    /** Puts the records into two log segments. A fetch reads one segment, whatever the consumer's settings, so two fetches are needed. */
    static void withASlowFetch(Case run) throws Exception {
        String topic = Topics.fresh(run, "segments", 1, Map.of("segment.ms", "1"));
        List<String> values = values("order" + run.random().nextInt(1000), FEW_RECORDS);
        Topics.append(run.bench(), topic, 1, values.subList(0, FEW_RECORDS / 2));
        Eventually.pause(Duration.ofMillis(5), "a record begins a new segment only if it is later by segment.ms");
        Topics.append(run.bench(), topic, 1, values.subList(FEW_RECORDS / 2, FEW_RECORDS));
        ReadAllScenarios reading =
                new ReadAllScenarios(run, topic, values, run.worker("consumer").prepare(), topic + "-readers");
        run.step("after the first records, the broker does not answer for 7 s", reading::startAndHoldSecondFetch);
        reading.expectAllValuesOrException();
    }

    /** Returns {@code count} numbered values, in sorted order. */
    static List<String> values(String prefix, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(
                        number -> prefix + "-" + Integer.toString(1000 + number).substring(1))
                .toList();
    }

    private void start() throws Exception {
        consumer.start(Call.of("readAll", topic, group, expected.size()).as("String.join(\" \", {0})"));
    }

    private void startWhileTrafficIsHeld() throws Exception {
        ClientLink link = consumer.link(NodeId.kafka(1));
        run.during(new Fault.ClientsHeld(link), () -> {
            start();
            run.bench().patience().holds(Worker.CALL_TIMEOUT, () -> link.requests() > 0 || hasEnded());
            run.bench().patience().staysQuiet(SLOW_REPLY, this::hasEnded);
        });
    }

    private void startAndHoldSecondFetch() throws Exception {
        ConsumerLag lag = consumer.link(NodeId.kafka(1)).lag();
        lag.begin();
        start();
        run.bench().patience().holds(Worker.CALL_TIMEOUT, () -> lag.heldReplies() > 0 || hasEnded());
        lag.advance();
        run.bench().patience().staysQuiet(SLOW_REPLY, this::hasEnded);
        lag.end();
    }

    private boolean hasEnded() {
        return consumer.end().isPresent();
    }

    private List<String> awaitValues() throws Exception {
        run.bench().patience().staysQuiet(WAIT_BEFORE_LATE_VALUES, this::hasEnded);
        if (!hasEnded()) {
            // A consumer that began at the end of the topic would wait forever. More records make it return, and its
            // result shows where it began.
            lateValues = values("late" + expected.size(), expected.size());
            run.step(
                    "readAll is still running, so the lab writes more records",
                    () -> Topics.append(run.bench(), topic, 1, lateValues));
        }
        return Stream.of(consumer.awaitReturn().split(" "))
                .filter(value -> !value.isEmpty())
                .toList();
    }

    private List<String> sortedWithoutLate(List<String> values) {
        return values.stream()
                .filter(value -> !lateValues.contains(value))
                .sorted()
                .toList();
    }

    private void expectAllValuesAgain() throws Exception {
        List<String> values = sortedWithoutLate(awaitValues());
        long correctCount = expected.stream().filter(values::contains).count();
        run.expect(
                values.equals(expected),
                "a later call of readAll returns the {0} values of its topic, each once",
                correctCount == values.size() ? "it returned {1} of them" : "it returned {1} of them, and {2} more",
                expected.size(),
                correctCount,
                values.size() - correctCount);
    }

    /** Accepts an exception, because a program may have a timeout of its own. The program must not return too few values. */
    private void expectAllValuesOrException() throws Exception {
        if (consumer.failure().isPresent()) {
            consumer.awaitReturnOrThrow();
        } else {
            expectAllValues();
        }
    }

    private void expectAllValues() throws Exception {
        List<String> values = awaitValues();
        // Report only counts. If the message named the values, the failure report would wrongly mark the offset commit
        // as the cause.
        run.expect(
                values.size() >= expected.size(),
                KEEPS_POLLING,
                "it returned {1} of them",
                expected.size(),
                values.size());
        List<String> earlierValues = sortedWithoutLate(values);
        run.expect(
                earlierValues.equals(expected),
                "readAll returns the {0} values from {1} to {2}, each once",
                earlierValues.size() < values.size()
                        ? "it returned {3} of them, and {4} that were written while it waited"
                        : "it returned {3}; the first ones: {5}",
                expected.size(),
                expected.get(0),
                expected.get(expected.size() - 1),
                earlierValues.size(),
                values.size() - earlierValues.size(),
                values.stream().limit(3).toList());
    }
}
