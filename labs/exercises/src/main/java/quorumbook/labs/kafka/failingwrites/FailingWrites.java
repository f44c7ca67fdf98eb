package quorumbook.labs.kafka.failingwrites;

import static quorumbook.labs.kit.Verdicts.pass;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.config.ConfigResource;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.EditableSettings;
import quorumbook.labs.cluster.Trouble;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Application;
import quorumbook.labs.kit.Causes;
import quorumbook.labs.kit.Drill;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.KafkaConfigs;
import quorumbook.labs.kit.LastStep;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.TopicService;
import quorumbook.labs.kit.Topics;

/** A troubleshooting exercise in which a changed setting makes the broker refuse a producer's records. */
public final class FailingWrites extends Drill {
    private static final Duration RETENTION = Duration.ofDays(30);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final String RETENTION_MS = "retention.ms";
    private static final String RETENTION_BYTES = "retention.bytes";
    private static final String TIMESTAMP_TYPE = "message.timestamp.type";

    private static final Causes CAUSES = Causes.of(
                    "size-limit",
                    bench -> KafkaConfigs.set(
                            bench, new ConfigResource(ConfigResource.Type.BROKER, ""), "message.max.bytes", 1024))
            .or("compaction", bench -> KafkaConfigs.set(bench, topic(bench), "cleanup.policy", "compact"))
            .or(
                    "timestamp-limit",
                    bench -> KafkaConfigs.set(bench, topic(bench), "message.timestamp.before.max.ms", 3_600_000));

    private static final Note<Long> WAITING = Note.number("readings waiting");
    private static final Note<Long> RESTAMPED = Note.number("readings stored with the broker's time");
    private static final Note<String> SETTING = Note.text("the topic's ");

    public FailingWrites() {
        super(
                named("kafka/failing-writes")
                        .on(Topics.ONE_BROKER)
                        .given(draw -> draw.word("topic", "readings-"))
                        .setUp(FailingWrites::setUp)
                        .inspect(TopicService.inspection(FailingWrites::inspect)),
                CAUSES);
    }

    @Override
    public EditableSettings editableSettings() {
        return EditableSettings.KAFKA;
    }

    private static void setUp(Bench bench) throws Exception {
        Topics.create(bench, bench.given().value("topic"), 1);
        KafkaConfigs.set(bench, topic(bench), RETENTION_MS, RETENTION.toMillis());
        TopicService.launch(bench, new Gateway(bench));
        CAUSES.stage(bench);
        if (!Eventually.holds(TIMEOUT, () -> waitingReadingsAfterRound(bench) > 1)) {
            throw new Trouble("The incident could not be set up. /reset tries again.");
        }
    }

    private static long waitingReadingsAfterRound(Bench bench) throws InterruptedException {
        Application.of(bench).awaitRound();
        return Application.of(bench).read(Gateway.class, Gateway::waitingReadings);
    }

    private static ConfigResource topic(Bench bench) {
        return new ConfigResource(ConfigResource.Type.TOPIC, bench.given().value("topic"));
    }

    private static List<Event> inspect(Bench bench) throws Exception {
        // A broker applies a setting a moment after the controller has confirmed it.
        Eventually.look(
                Duration.ofSeconds(1),
                Duration.ofMillis(500),
                () -> waitingReadingsAfterRound(bench),
                waiting -> waiting == 0);
        Config config = Objects.requireNonNull(
                bench.admin().describeConfigs(List.of(topic(bench))).all().get().get(topic(bench)));
        Instant now = bench.clock().instant();
        List<Event> events = new ArrayList<>(List.of(WAITING.event(now, waitingReadingsAfterRound(bench))));
        events.add(RESTAMPED.event(now, Application.of(bench).read(Gateway.class, Gateway::restampedReadings)));
        for (String key : List.of(RETENTION_MS, RETENTION_BYTES, TIMESTAMP_TYPE)) {
            events.add(SETTING.of(key).event(now, config.get(key).value()));
        }
        return events;
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit().lastStep(LastStep::startApplication, "writes-succeed"));
    }

    @Override
    public List<Check> checks() {
        return List.of(
                check(
                                "writes-succeed",
                                "the application's writes succeed",
                                TopicService.runsAnd(FailingWrites::writesSucceed))
                        .onFailure("The application's writes still fail."),
                safety("records-survive", "the topic has kept its records", TopicService::recordsSurvive)
                        .onFailure("The topic has lost records."),
                safety(
                                "guarantees-are-kept",
                                "the topic keeps each reading for 30 days, with its timestamp",
                                TopicService.ifInspected(FailingWrites::guaranteesAreKept))
                        .onFailure("The topic does not keep every reading for 30 days with its original timestamp."));
    }

    private static Verdict writesSucceed(Evidence evidence) {
        return evidence.get(WAITING) == 0
                ? pass("the broker has acknowledged every reading")
                : evidence.expected("the broker acknowledges every reading")
                        .see("/logs app")
                        .actual("it still refuses them, and {0} readings are waiting", evidence.get(WAITING));
    }

    private static Verdict guaranteesAreKept(Evidence evidence) {
        Failure failure = evidence.expected(
                        "readings stay for {0} days, with the time of their measurement", RETENTION.toDays())
                .see("kafka-configs --describe --all --topic {0}", evidence.given("topic"));
        long millis = Long.parseLong(evidence.get(SETTING.of(RETENTION_MS)));
        if (millis >= 0 && millis < RETENTION.toMillis()) {
            return failure.actual(
                    "with retention.ms={0}, the broker deletes them after {1} hours",
                    millis, Duration.ofMillis(millis).toHours());
        }
        long bytes = Long.parseLong(evidence.get(SETTING.of(RETENTION_BYTES)));
        if (bytes >= 0) {
            return failure.actual(
                    "with retention.bytes={0}, the broker deletes them earlier if the topic grows", bytes);
        }
        if (!evidence.get(SETTING.of(TIMESTAMP_TYPE)).equals("CreateTime")) {
            return failure.actual("with LogAppendTime, the broker overwrites each timestamp with its own time");
        }
        // Older recordings and receipts lack this note.
        long restamped = evidence.find(RESTAMPED).orElse(0L);
        return restamped == 0
                ? pass("the retention and the timestamp type are as the task requires")
                : failure.see(
                                "kafka-console-consumer --topic {0} --from-beginning --timeout-ms 3000 --formatter-property print.timestamp=true --formatter-property print.value=false",
                                evidence.given("topic"))
                        .needsReset()
                        .actual(
                                "the broker overwrote the timestamps of {0} stored readings while LogAppendTime was set",
                                restamped);
    }

    @Override
    public String debrief(String cause) {
        return switch (cause) {
            case "size-limit" ->
                "Somebody lowered `message.max.bytes` as a dynamic default for all brokers. Such a setting is stored in the cluster's metadata, so it survives a restart and overrides `server.properties`. A topic's `max.message.bytes` overrides it in turn, but helps only that topic. `kafka-configs --describe --all` shows where each value comes from.";
            case "compaction" ->
                "Somebody set `cleanup.policy=compact`. Compaction keeps the last record of each key, so the broker refuses records without a key, also with `compact,delete`. The old readings were in danger too: the log cleaner drops records without a key once their segment is closed. Use compaction for the latest state of each key, not for events.";
            default ->
                "Somebody set `message.timestamp.before.max.ms` to one hour, so the broker refused the older readings. The limit protects retention, which goes by timestamps, from producers with a wrong clock. It must allow for the longest real delay. `LogAppendTime` also ends the errors, but loses the time of each measurement.";
        };
    }
}
