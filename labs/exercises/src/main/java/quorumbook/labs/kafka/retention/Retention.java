package quorumbook.labs.kafka.retention;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.stopWith;
import static quorumbook.labs.kit.Verdicts.unknownThen;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.cluster.ServerSettings;
import quorumbook.labs.cluster.Trouble;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Question;
import quorumbook.labs.probe.TopicProbe;

/** The exercise on retention, which removes whole segments by age, and on compaction, which keeps the last record of each key. */
public final class Retention extends Exercise {
    private static final Question<Long> FIRST_OFFSET = new Question<>(
            "first-offset",
            "With a retention of three days, what will be the first offset that a consumer can read?",
            AnswerType.number());
    /** The longest time that the log cleaner may wait. The task says "about five seconds". */
    private static final Duration MAX_DELAY = Duration.ofSeconds(6);

    /** When the setup ran. This is wall-clock time, because records also age while the machine sleeps. */
    private static final Note<Long> SET_UP_TIME = Note.number("time of the set-up in ms");

    static final Note<Long> AGE = Note.number("time since the set-up in ms");

    private static final String SHOW_SETTINGS_COMMAND = "kafka-configs --describe --topic {0}";
    private static final String SHOW_RECORDS_COMMAND =
            "kafka-console-consumer --topic {0} --from-beginning --formatter-property print.key=true";

    public Retention() {
        super(named("kafka/retention")
                .on(KRaft.combined(1)
                        .with(ServerSettings.DEFAULT
                                .with("log.initial.task.delay.ms", 500)
                                .with("log.retention.check.interval.ms", 500)
                                .with("log.cleaner.backoff.ms", 500)))
                .given(draw -> draw.word("clicks", "clicks-")
                        .word("addresses", "addresses-")
                        .word("customer", "dana-"))
                .setUp(bench -> bench.journal().note(at -> SET_UP_TIME.event(at, System.currentTimeMillis())))
                .setUp(Clicks::setUp)
                .setUp(Addresses::setUp)
                .asks(FIRST_OFFSET)
                .experiment(trial -> {
                    Clicks.inspect(trial);
                    Addresses.inspect(trial);
                    trial.note(
                            AGE,
                            System.currentTimeMillis()
                                    - SET_UP_TIME.in(trial.bench().history()).orElseThrow());
                }));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(3, "old-clicks-expire", "outdated-addresses-disappear")
                .shares(2, "first-offset-was-predicted", "customer-is-deleted")
                .independent("customer-is-deleted")
                .predicts("first-offset-was-predicted", FIRST_OFFSET, Clicks.FIRST_KEPT_OFFSET)
                .part("outdated-addresses-disappear", e -> e.get(Addresses.RETENTION) < 0)
                .part(
                        "customer-is-deleted",
                        e -> e.get(Addresses.DELETED_CUSTOMER_VALUES).contains(Addresses.TOMBSTONE)));
    }

    /** The topic's retention in ms. It is negative if records are kept forever, which includes a policy without {@code delete}. */
    static long retentionMillis(Admin admin, String topic) throws Exception {
        return TopicProbe.setting(admin, topic, "cleanup.policy").contains("delete")
                ? Long.parseLong(TopicProbe.setting(admin, topic, "retention.ms"))
                : -1;
    }

    @Override
    public boolean isExperimentDone(Bench bench, String question) throws Exception {
        return Trouble.isSilenceOf(bench.cluster())
                && retentionMillis(bench.admin(), bench.given().value("clicks")) == Clicks.THREE_DAYS_MILLIS;
    }

    @Override
    public List<Check> checks() {
        String expiryCheckId = "old-clicks-expire";
        String compactionCheckId = "outdated-addresses-disappear";
        return List.of(
                check(expiryCheckId, "the broker deletes clicks after three days", Retention::clicksExpire)
                        .onFailure("The clicks topic does not have a retention of three days.")
                        .onFailure(
                                "{0} still has the records that this retention keeps",
                                "Clicks that the retention would have kept were deleted."),
                check("first-offset-was-predicted", "you predicted the first offset", Retention::judgeOffsetPrediction)
                        .after(expiryCheckId),
                check(
                                compactionCheckId,
                                "the broker removes outdated addresses, and only those",
                                Retention::judgeCompaction)
                        .onFailure("The broker does not remove outdated addresses soon enough.")
                        .onFailure(
                                "{0} keeps a current address for ever",
                                "The topic's settings let the broker delete current addresses."),
                check(
                                "customer-is-deleted",
                                "the customer's addresses are gone, and consumers learn of it",
                                Retention::judgeCustomerDeleted)
                        .onFailure("The customer's addresses have not been replaced by a tombstone.")
                        .onFailure(
                                "a consumer that is an hour behind learns of the deletion",
                                "The topic does not keep tombstones long enough.")
                        .after(compactionCheckId),
                safety(
                                "current-addresses-survive",
                                "the other customers keep their current addresses",
                                Retention::judgeAddressesSurvive)
                        .onFailure("Other customers have lost their current addresses.")
                        .onFailure(
                                "the other customers keep their current addresses",
                                "The retention is so short that other customers lose their current addresses."));
    }

    private static Verdict clicksExpire(Evidence evidence) {
        String topic = evidence.given("clicks");
        long retention = evidence.get(Clicks.RETENTION);
        if (retention != Clicks.THREE_DAYS_MILLIS) {
            return evidence.expected("{0} has a retention of three days", topic)
                    .see(SHOW_SETTINGS_COMMAND, topic)
                    .actual(retention < 0 ? "it deletes no records by age" : "it has retention.ms={0}", retention);
        }
        if (evidence.get(Clicks.FIRST_OFFSET) == Clicks.FIRST_KEPT_OFFSET) {
            return pass("the segments that are older than three days are gone");
        }
        requireYoungerThan(Clicks.KEPT_FOR, evidence);
        return evidence.expected("{0} still has the records that this retention keeps", topic)
                .see(SHOW_RECORDS_COMMAND, topic)
                .needsReset()
                .actual("some of them were deleted in another way");
    }

    /** Makes the verdict unknown if the attempt is so old that records may have expired. Older recordings and receipts lack AGE. */
    private static void requireYoungerThan(Duration lifetime, Evidence evidence) {
        if (evidence.find(AGE).orElse(0L) >= lifetime.toMillis()) {
            throw stopWith(unknownThen(
                    "/reset", "this attempt has been open for so long that records may have expired meanwhile"));
        }
    }

    private static Verdict judgeOffsetPrediction(Evidence evidence) {
        long first = evidence.get(Clicks.FIRST_OFFSET);
        return FIRST_OFFSET
                .answer(evidence)
                .compare(
                        first,
                        "the first offset is {0}: a segment stays whole until its youngest record has expired",
                        first);
    }

    private static Verdict judgeCompaction(Evidence evidence) {
        String topic = evidence.given("addresses");
        long retention = evidence.get(Addresses.RETENTION);
        if (retention >= 0) {
            return evidence.expected("{0} keeps a current address for ever", topic)
                    .see(SHOW_SETTINGS_COMMAND, topic)
                    .actual("its cleanup.policy includes delete, which removes any record after {0} ms", retention);
        }
        List<String> outdated = evidence.get(Addresses.OUTDATED);
        if (!outdated.isEmpty()) {
            return evidence.expected("an outdated value disappears from {0} within seconds", topic)
                    .see(SHOW_SETTINGS_COMMAND, topic)
                    .at(Addresses.OUTDATED)
                    .actual(
                            "{0}",
                            withSettings(evidence, Message.of("these keys still have outdated values: {0}", outdated)));
        }
        long dirtyPercent = evidence.get(Addresses.DIRTY_PERCENT);
        if (dirtyPercent > 10) {
            return evidence.expected("{0} is cleaned even if only a tenth of it is new", topic)
                    .see(SHOW_SETTINGS_COMMAND, topic)
                    .actual(
                            "{0}",
                            withSettings(
                                    evidence, Message.of("the cleaner waits until {0}% of it is new", dirtyPercent)));
        }
        // Older recordings and receipts lack this note.
        long delay = evidence.find(Addresses.DELAY).orElse(0L);
        return delay <= MAX_DELAY.toMillis()
                ? pass("the cleaner has removed the outdated values")
                : evidence.expected("an outdated value disappears from {0} within about five seconds", topic)
                        .see(SHOW_SETTINGS_COMMAND, topic)
                        .actual(
                                "{0}",
                                withSettings(evidence, Message.of("its settings let the cleaner wait {0} ms", delay)));
    }

    /** Appends the cleaner's settings to the finding. Older recordings and receipts lack them. */
    private static String withSettings(Evidence evidence, String finding) {
        return evidence.find(Addresses.CLEANER_SETTINGS)
                .map(settings -> Message.of("{0}; the topic has {1}", finding, settings))
                .orElse(finding);
    }

    private static Verdict judgeCustomerDeleted(Evidence evidence) {
        String topic = evidence.given("addresses");
        long tombstoneRetentionMillis = evidence.get(Addresses.TOMBSTONE_RETENTION);
        if (tombstoneRetentionMillis < Duration.ofHours(1).toMillis()) {
            return evidence.expected("a consumer that is an hour behind learns of the deletion")
                    .see(SHOW_SETTINGS_COMMAND, topic)
                    .actual("the cleaner removes a tombstone after delete.retention.ms={0}", tombstoneRetentionMillis);
        }
        List<String> values = evidence.get(Addresses.DELETED_CUSTOMER_VALUES);
        if (values.isEmpty()) {
            requireYoungerThan(Duration.ofMillis(tombstoneRetentionMillis), evidence);
        }
        return values.equals(List.of(Addresses.TOMBSTONE))
                ? pass("only a tombstone is left")
                : evidence.expected("a tombstone is all that is left of {0}", evidence.given("customer"))
                        .see(SHOW_RECORDS_COMMAND, topic)
                        .actual("the values of that key are: {0}", values);
    }

    private static Verdict judgeAddressesSurvive(Evidence evidence) {
        if (evidence.has(Addresses.EXPIRING)) {
            return evidence.expected("the other customers keep their current addresses")
                    .see(SHOW_SETTINGS_COMMAND, evidence.given("addresses"))
                    .actual(
                            "they expire after {0} ms; /reset restores any that are gone",
                            evidence.get(Addresses.RETENTION));
        }
        List<String> lost = evidence.get(Addresses.LOST);
        return lost.isEmpty()
                ? pass("each has their current address")
                : evidence.expected("the last record of each other customer has their current address")
                        .see(SHOW_RECORDS_COMMAND, evidence.given("addresses"))
                        .needsReset()
                        .actual("it is deleted or replaced for {0}", lost);
    }
}
