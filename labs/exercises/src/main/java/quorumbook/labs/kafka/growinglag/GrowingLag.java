package quorumbook.labs.kafka.growinglag;

import static quorumbook.labs.kit.Verdicts.pass;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.EditableSettings;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.cluster.ServerSettings;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Application;
import quorumbook.labs.kit.Causes;
import quorumbook.labs.kit.Drill;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.LastStep;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.TopicService;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.WorkerGroup;

/**
 * A troubleshooting exercise: a consumer group is stuck on one partition. The checks look at the orders that the example application has
 * billed and not at the lag, because skipping records also removes lag.
 */
public final class GrowingLag extends Drill {
    /** Raises Kafka's transaction timeout limit of 15 minutes, which would end the open transaction while the learner works. */
    private static final KRaft BROKER = KRaft.combined(1)
            .with(ServerSettings.DEFAULT
                    .with("transaction.max.timeout.ms", Integer.MAX_VALUE)
                    .with("auto.create.topics.enable", false));

    private static final Causes CAUSES = Causes.of("poison-record", GrowingLag::writePoisonRecord)
            .or("offset-out-of-range", GrowingLag::deleteUnreadRecords)
            .or("open-transaction", GrowingLag::abandonTransaction);

    private static final Note<Long> WAITING = Note.number("orders waiting");
    private static final Note<Long> SKIPPED = Note.number("orders skipped");
    private static final Note<Long> BILLED_TWICE = Note.number("orders billed twice");

    public GrowingLag() {
        super(
                named("kafka/growing-lag")
                        .on(BROKER)
                        .given(draw -> draw.word("topic", "orders-")
                                .word("group", "billing-")
                                .number("partition", 0, Shop.PARTITIONS - 1))
                        .setUp(GrowingLag::setUp)
                        .inspect(TopicService.inspection(GrowingLag::inspect)),
                CAUSES);
    }

    @Override
    public EditableSettings editableSettings() {
        return EditableSettings.KAFKA;
    }

    private static void setUp(Bench bench) throws Exception {
        Topics.create(bench, bench.given().value("topic"), Shop.PARTITIONS);
        WorkerGroup.prepare(bench);
        Shop shop = new Shop(bench);
        shop.writeEarlierOrders(10 + Math.floorMod(bench.given().seed(), 7));
        CAUSES.stage(bench);
        shop.placeOrders(6);
        TopicService.launch(bench, shop);
    }

    private static ProducerRecord<String, String> inStuckPartition(Bench bench, String value) {
        return new ProducerRecord<>(bench.given().value("topic"), bench.given().number("partition"), null, value);
    }

    private static void writePoisonRecord(Bench bench) throws Exception {
        try (KafkaProducer<String, String> producer = TopicService.producer(bench)) {
            producer.send(inStuckPartition(bench, "test, please ignore")).get();
        }
    }

    /** Deletes records that the group has not read, as retention would do after a long time. */
    private static void deleteUnreadRecords(Bench bench) throws Exception {
        ProducerRecord<String, String> order = inStuckPartition(bench, "order-0 cents=100");
        long last = 0;
        try (KafkaProducer<String, String> producer = TopicService.producer(bench)) {
            for (int each = 0; each < 4; each++) {
                last = producer.send(order).get().offset();
            }
        }
        bench.admin()
                .deleteRecords(Map.of(
                        new TopicPartition(order.topic(), order.partition()), RecordsToDelete.beforeOffset(last + 1)))
                .all()
                .get();
    }

    private static void abandonTransaction(Bench bench) throws Exception {
        Map<String, Object> settings = Map.of(
                "transactional.id", bench.given().fill("import-$topic"), "transaction.timeout.ms", Integer.MAX_VALUE);
        var producer = Topics.producer(bench, settings);
        try {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(inStuckPartition(bench, "import-1 cents=100")).get();
        } finally {
            // A graceful close would abort the transaction.
            producer.close(Duration.ZERO);
        }
    }

    private static List<Event> inspect(Bench bench) throws Exception {
        // Read the offsets first, so that an order that is billed between the two reads does not count as skipped.
        Map<TopicPartition, OffsetAndMetadata> offsets = bench.admin()
                .listConsumerGroupOffsets(bench.given().value("group"))
                .partitionsToOffsetAndMetadata()
                .get();
        Application application = Application.of(bench);
        List<RecordMetadata> unbilled = application.read(Shop.class, Shop::unbilled);
        long skipped = unbilled.stream()
                .filter(order -> {
                    OffsetAndMetadata next = offsets.get(new TopicPartition(order.topic(), order.partition()));
                    return next != null && order.offset() < next.offset();
                })
                .count();
        Instant now = bench.clock().instant();
        return List.of(
                WAITING.event(now, unbilled.size() - skipped),
                SKIPPED.event(now, skipped),
                BILLED_TWICE.event(now, application.read(Shop.class, Shop::billedTwice)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit().lastStep(LastStep::startApplication, "billing-has-caught-up"));
    }

    @Override
    public List<Check> checks() {
        return List.of(
                check(
                                "billing-has-caught-up",
                                "the application bills new orders on every partition",
                                TopicService.runsAnd(GrowingLag::hasCaughtUp))
                        .onFailure("Orders are still waiting to be billed."),
                safety("records-survive", "the topic has kept its records", TopicService::recordsSurvive)
                        .onFailure("The topic has lost records."),
                safety(
                                "orders-are-billed-once",
                                "no order was skipped or billed twice",
                                TopicService.ifInspected(GrowingLag::billedOnce))
                        .onFailure("Some orders were skipped or billed twice."));
    }

    private static Verdict hasCaughtUp(Evidence evidence) {
        return evidence.get(WAITING) == 0
                ? pass("no order is waiting")
                : evidence.expected("no order is waiting")
                        .see("kafka-consumer-groups --describe --group {0}", evidence.given("group"))
                        .actual("{0} orders are waiting, and their number grows", evidence.get(WAITING));
    }

    private static Verdict billedOnce(Evidence evidence) {
        Failure failure = evidence.expected("each order is billed exactly once").see("/logs app 100");
        if (evidence.get(SKIPPED) > 0) {
            return failure.needsReset()
                    .actual(
                            "the group was moved past valid orders, and {0} will never be billed",
                            evidence.get(SKIPPED));
        }
        return evidence.get(BILLED_TWICE) == 0
                ? pass("each order before the group's offsets was billed once")
                : failure.needsReset()
                        .actual(
                                "the application read orders again, and billed {0} of them twice",
                                evidence.get(BILLED_TWICE));
    }

    @Override
    public String debrief(String cause) {
        return switch (cause) {
            case "poison-record" ->
                "Somebody wrote a record that the application cannot parse, a *poison pill*. The application retried it for ever, so its log showed the same offset again and again. Moving that partition forward by one skips nothing else. To prevent it, let the consumer send such records to a dead-letter topic.";
            case "offset-out-of-range" ->
                "Records were deleted before the group had read them, as retention does when a consumer is away for too long. The committed offset was below the log start offset, and the difference is the number of lost orders. With `auto.offset.reset=latest` the application would have skipped the remaining ones too, without an error. To prevent it, alert on lag long before it reaches the retention time.";
            default ->
                "An import job died in the middle of a transaction with a very long timeout. A `read_committed` consumer cannot read past the first open transaction, the *last stable offset*, and it gets no error. Aborting the transaction released the orders behind it. To prevent it, keep `transaction.max.timeout.ms` short, and alert on `LastStableOffsetLag`.";
        };
    }
}
