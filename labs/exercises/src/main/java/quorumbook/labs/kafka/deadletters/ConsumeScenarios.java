package quorumbook.labs.kafka.deadletters;

import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.KafkaFaults;
import quorumbook.labs.kit.RecordHandler;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.WorkerGroup;
import quorumbook.labs.probe.TopicProbe;
import quorumbook.labs.probe.TopicRecord;

/** Scenarios for the learner's consumer, each with new topics and a new group. A "parked" record is in the dead-letter topic. */
final class ConsumeScenarios implements KafkaFaults.Service {
    private static final int PARTITIONS = 2;
    private static final int RECORDS = 8;

    /** Each value names its partition and offset. The values after the first eight are written later. */
    private static final List<String> VALUES = IntStream.range(0, 2 * RECORDS)
            .mapToObj(index -> "pay-p" + index % PARTITIONS + "-" + index / PARTITIONS)
            .toList();

    /** Two of these records are at the same offset in the middle of their partitions, and the third is at the end of its partition. */
    private static final List<String> INVALID_VALUES = List.of("pay-p0-2", "pay-p1-2", "pay-p1-3");

    private static final String RETRIED_VALUE = "pay-p0-1";

    /** The lesson allows one second between retries. The rest is time for a fetch and for the delay before another record's retry. */
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(4);

    /** The delay of a write. If the program does not wait for the write, its commit arrives first. */
    private static final Duration SLOW_REQUEST = Duration.ofMillis(1200);

    /** Longer than the default of auto.commit.interval.ms. */
    private static final Duration AUTO_COMMIT_WAIT = Duration.ofSeconds(6);

    private final Case run;
    private final String topic;
    private final String deadLetters;
    private final WorkerGroup group;
    private final Worker firstConsumer;
    private final Call consume;
    private int writtenCount;
    private volatile boolean crashed;

    /** @param failures how often one valid record fails with a transient error. If above 0, an invalid record also does so once. */
    ConsumeScenarios(Case run, int failures) throws Exception {
        this.run = run;
        this.topic = Topics.fresh(run, "case", PARTITIONS);
        this.deadLetters = Topics.fresh(run, "dead", PARTITIONS);
        this.group = new WorkerGroup(run, topic).excusingOffByOneAfter(DeadLetters.PARKED);
        this.firstConsumer = group.member("consumer 1");
        this.consume = Call.of(
                "consume",
                topic,
                deadLetters,
                group.id(),
                RecordHandler.failing(
                        INVALID_VALUES, Map.of(RETRIED_VALUE, failures, "pay-p1-3", Math.min(1, failures))));
    }

    static void refuseADeadLetter(Case run) throws Exception {
        String topic = Topics.fresh(run, "case", PARTITIONS);
        String deadLetters = Topics.fresh(run, "dead", PARTITIONS, Map.of("max.message.bytes", "1000"));
        WorkerGroup group = new WorkerGroup(run, topic);
        // Only the first of two dead letters is too large. Its key is random, and fills a producer's batch.
        byte[] large = new byte[10_000];
        run.random().nextBytes(large);
        Topics.append(
                run.bench(),
                topic,
                PARTITIONS,
                VALUES.subList(0, 6),
                value -> value.equals(VALUES.get(0)) ? HexFormat.of().formatHex(large) : key(value));
        Worker consumer = group.member("consumer 1");
        // Delay the first write. A quick refusal would hide the bug of a program that checks for errors before its
        // writes have completed.
        AtomicBoolean isFirst = new AtomicBoolean(true);
        run.disturbAlways(
                consumer,
                Disturbance.change(
                                "a write is slow",
                                () -> run.pauseForProgram(SLOW_REQUEST, "the program goes on before the refusal"))
                        .beforeRequest()
                        .where(request -> request.is(RequestKind.PRODUCE) && isFirst.getAndSet(false)));
        consumer.start(Call.of(
                "consume",
                topic,
                deadLetters,
                group.id(),
                RecordHandler.failing(List.of(VALUES.get(0), VALUES.get(2)), Map.of())));
        run.await(
                Worker.CALL_TIMEOUT,
                () -> group.lastReport(consumer, RecordHandler.PERMANENT_ERROR),
                Optional::isPresent,
                "the handler gets the invalid record",
                "it was not called for that record");
        run.bench().patience().quiet(AUTO_COMMIT_WAIT, () -> consumer.failure().isPresent());
        long committed = group.committed(topic, PARTITIONS).get(0);
        run.expect(
                committed == 0,
                "{0} is not skipped",
                "it is not parked, and the committed offset of its partition is {1}",
                VALUES.get(0),
                committed);
    }

    ConsumeScenarios consumeAll() throws Exception {
        append(RECORDS);
        firstConsumer.start(consume);
        awaitCommitted(() -> crashed);
        return this;
    }

    ConsumeScenarios consumeMore() throws Exception {
        run.step("more records arrive", () -> append(PARTITIONS));
        awaitCommitted(() -> false);
        return this;
    }

    ConsumeScenarios awaitEachRetry() throws Exception {
        append(RECORDS);
        firstConsumer.start(consume);
        BooleanSupplier isFinished = () -> group.hasProcessed(List.of(RETRIED_VALUE))
                || firstConsumer.failure().isPresent();
        run.await(
                Worker.CALL_TIMEOUT,
                this::failedAttempts,
                attempts -> attempts > 0 || isFinished.getAsBoolean(),
                "the handler gets {1}",
                "it was not called for that record",
                RETRIED_VALUE);
        while (!isFinished.getAsBoolean()) {
            long before = failedAttempts();
            run.await(
                    RETRY_TIMEOUT,
                    this::failedAttempts,
                    attempts -> attempts > before || isFinished.getAsBoolean(),
                    "{1} is tried again within a second, until it is processed",
                    "the handler has had it {0} times, and the next attempt did not come",
                    RETRIED_VALUE);
        }
        awaitCommitted(() -> false);
        return this;
    }

    private long failedAttempts() {
        return run.evidence().reports(RecordHandler.TRANSIENT_ERROR).stream()
                .filter(report -> report.value().startsWith(RETRIED_VALUE))
                .count();
    }

    ConsumeScenarios crashAnywhere() throws Exception {
        Disturbance inHandler = Disturbance.changeAt("consumer 1 is killed inside this call of the handler", report -> {
                    group.forget(report.details());
                    // A commit that the program has sent without waiting arrives in this time.
                    crashAfter(Duration.ofMillis(100));
                })
                .where(report -> !crashed);
        run.disturb(
                firstConsumer,
                inHandler.duringReport(WorkerGroup.PROCESSED),
                inHandler.duringReport(RecordHandler.TRANSIENT_ERROR),
                Disturbance.change(
                                "a write is slow, and consumer 1 is killed before it arrives",
                                () -> crashAfter(SLOW_REQUEST))
                        .beforeRequest()
                        .on(RequestKind.PRODUCE)
                        .where(request -> !crashed),
                Disturbance.change(
                                "consumer 1 is killed before its next commit arrives", () -> crashAfter(Duration.ZERO))
                        .beforeRequest()
                        .where(request -> !crashed
                                && !request.is(RequestKind.PRODUCE)
                                && group.lastReport(firstConsumer, WorkerGroup.PROCESSED)
                                        .isPresent()));
        consumeAll();
        run.stopDisturbing();
        if (crashed) {
            // When the new records are committed, the successor has already repeated every record that it is going to
            // repeat.
            append(PARTITIONS);
            run.step(
                    "consumer 2 starts; the committed offsets are {0}",
                    () -> group.member("consumer 2").start(consume),
                    WorkerGroup.byPartition(group.committed(topic, PARTITIONS)));
            awaitCommitted(() -> false);
        }
        return this;
    }

    private void crashAfter(Duration delay) throws Exception {
        crashed = true;
        run.pauseForProgram(delay, "the program goes on before it crashes");
        group.crash(firstConsumer, member -> true);
    }

    /** Waits for the records to be handled, so that a program that commits too early fails only if a crash really loses a record. */
    ConsumeScenarios expectProcessedOrParked() throws Exception {
        run.await(
                Worker.REACTION_TIMEOUT,
                this::lostValues,
                List::isEmpty,
                "each record is processed or parked",
                "these were neither, although their offsets are committed: {0}");
        for (TopicRecord deadLetter : TopicProbe.committed(run.bench(), deadLetters)) {
            String value = deadLetter.value().orElse("null");
            // A record at which the handler threw another type of exception may be parked too: the task does not say if
            // that error is permanent.
            run.expect(
                    INVALID_VALUES.contains(value) || group.hasThrownAt(value),
                    "only invalid records are parked",
                    "{0} is parked too",
                    value);
            if (run.hasFailed(DeadLetters.PARKED)) {
                // The key and the headers belong to the claim PARKED, which has already failed.
                continue;
            }
            String key = deadLetter.key().orElse("null");
            run.expect(
                    key.equals(key(value)), "{0} is parked with its key {1}", "its key is {2}", value, key(value), key);
            expectHeader(deadLetter, "origin-topic", topic);
            expectHeader(deadLetter, "origin-partition", VALUES.indexOf(value) % PARTITIONS);
            expectHeader(deadLetter, "origin-offset", VALUES.indexOf(value) / PARTITIONS);
        }
        return this;
    }

    private List<String> lostValues() throws Exception {
        List<String> parked = TopicProbe.committed(run.bench(), deadLetters).stream()
                .flatMap(deadLetter -> deadLetter.value().stream())
                .toList();
        return VALUES.subList(0, writtenCount).stream()
                .filter(value -> !parked.contains(value) && !group.hasProcessed(List.of(value)))
                .toList();
    }

    private void expectHeader(TopicRecord deadLetter, String name, Object expected) {
        run.expect(
                expected.toString().equals(deadLetter.headers().get(name)),
                "{0} is parked with the header {1}={2}",
                "its headers are: {3}",
                deadLetter.value().orElseThrow(),
                name,
                expected,
                new TreeMap<>(deadLetter.headers()).entrySet());
    }

    void expectOrder() {
        Map<Integer, List<String>> byPartition = WorkerGroup.processed(run.evidence()).stream()
                .filter(VALUES::contains)
                .distinct()
                .collect(Collectors.groupingBy(value -> VALUES.indexOf(value) % PARTITIONS));
        for (List<String> order : byPartition.values()) {
            run.expect(
                    order.equals(order.stream().sorted().toList()),
                    "later records of the partition wait",
                    "they were processed in this order: {0}",
                    order);
        }
    }

    @Override
    public WorkerGroup group() {
        return group;
    }

    @Override
    public Worker first() {
        return firstConsumer;
    }

    @Override
    public Call call(Worker worker, String instance) {
        return consume;
    }

    @Override
    public void append() throws Exception {
        append(writtenCount == 0 ? RECORDS : PARTITIONS);
    }

    @Override
    public void awaitDone(BooleanSupplier excused) throws Exception {
        awaitCommitted(excused);
        if (!excused.getAsBoolean()) {
            expectProcessedOrParked();
        }
    }

    private void awaitCommitted(BooleanSupplier excused) throws InterruptedException {
        group.awaitCommitted(
                topic, Collections.nCopies(PARTITIONS, (long) writtenCount / PARTITIONS), Worker.CALL_TIMEOUT, excused);
    }

    private void append(int count) throws Exception {
        Topics.append(
                run.bench(),
                topic,
                PARTITIONS,
                VALUES.subList(writtenCount, writtenCount + count),
                ConsumeScenarios::key);
        writtenCount += count;
    }

    private static String key(String value) {
        return "account" + VALUES.indexOf(value);
    }
}
