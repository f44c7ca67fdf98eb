package quorumbook.labs.kafka.databaseoffsets;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.KafkaFaults;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.WorkerGroup;

/** The exercise in which a consumer adds each record to an SQL total exactly once, even if it crashes, or continues after a long pause. */
public final class DatabaseOffsets extends Exercise {
    private static final Claim ADDED = Claim.of(
                    "payments-are-added", "while nothing fails, addPayments adds each payment to its account")
            .calling("void addPayments(String topic, String group, DataSource database)");
    private static final Claim CRASH = Claim.of("crash-changes-no-total", "a crash neither loses nor repeats a payment")
            .after(ADDED);
    private static final Claim ZOMBIE = Claim.of(
                    "zombie-changes-no-total", "a zombie neither loses nor repeats a payment")
            .after(CRASH);

    /** All consumers of these cases are in one JVM, whose threads the sandbox limits. */
    private static final int PARALLELISM = 4;

    public DatabaseOffsets() {
        super(withHeadlines(named("kafka/database-offsets"))
                .on(Topics.ONE_BROKER)
                .given(draw -> draw.word("topic", "payments-"))
                .setUp(WorkerGroup::prepare)
                .setUp(bench -> {
                    String topic = bench.given().value("topic");
                    Topics.create(bench, topic, 1);
                    Topics.append(bench, topic, 1, List.of("10", "20", "30"), amount -> "ana");
                })
                .program(1, ADDED, CRASH, ZOMBIE)
                .independentSearches(
                        ADDED.holdsWhen("one consumer runs", run -> new AddPaymentsScenarios(run).runAlone()),
                        CRASH.holdsWhen("a consumer crashes", run -> new AddPaymentsScenarios(run).crashAnywhere())
                                .budget(36)
                                .parallelism(PARALLELISM),
                        ZOMBIE.holdsWhen(
                                        "a paused consumer continues",
                                        run -> new AddPaymentsScenarios(run).pauseAnywhere(),
                                        run -> new AddPaymentsScenarios(run).continueAnywhere())
                                .budget(54)
                                .parallelism(PARALLELISM),
                        ZOMBIE.holdsWhen(
                                        "a paused consumer returns to its group",
                                        run -> new AddPaymentsScenarios(run)
                                                .pauseWhileIdle()
                                                .rejoin(),
                                        run -> new AddPaymentsScenarios(run)
                                                .pauseWhileIdle()
                                                .killSuccessor()
                                                .rejoin())
                                .startedEarly(),
                        ADDED.holdsForOrdinaryData("the data is varied", OrdinaryScenarios::addAll)
                                .parallelism(PARALLELISM),
                        CRASH.holdsForOrdinaryData(
                                        "a consumer of varied data crashes", OrdinaryScenarios::crashAtLastPayment)
                                .parallelism(PARALLELISM),
                        ZOMBIE.holdsForOrdinaryData(
                                        "a consumer of varied data is paused",
                                        OrdinaryScenarios::pauseAtRefundedPayment)
                                .parallelism(PARALLELISM))
                .extended(
                        KafkaFaults.processingThrows(KafkaFaults.MANY_FAILURES, AddPaymentsScenarios::new)
                                .budget(18)
                                .parallelism(PARALLELISM),
                        KafkaFaults.eviction(AddPaymentsScenarios::new)
                                .budget(9)
                                .parallelism(PARALLELISM)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(
                new PartialCredit().shares(5, CRASH).shares(3, ZOMBIE).shares(2, ADDED));
    }

    private static Builder withHeadlines(Builder exercise) {
        return exercise.onFailure("the totals are {1}", "The totals in the database do not match the payments.")
                .onFailure("the number of members", "The given group does not have the expected number of members.")
                .onFailure("addPayments keeps running", "addPayments returned instead of waiting for more payments.");
    }
}
