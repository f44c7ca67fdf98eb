package quorumbook.labs.kafka.deadletters;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.KafkaFaults;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.WorkerGroup;

/**
 * The exercise in which a consumer must process each record or park it (write it to a dead-letter topic), even across a crash. The consumer
 * must retry a record after a transient error.
 */
public final class DeadLetters extends Exercise {
    /** More than the usual limits of three, five or ten retries. */
    private static final int FAILURES_IN_LONG_OUTAGE = 12;

    static final Claim PARKED = Claim.of(
                    "invalid-records-are-parked",
                    "while nothing fails, valid records are processed, and invalid ones are parked with their origin")
            .calling(
                    "void consume(String topic, String deadLetters, String group, java.util.function.Consumer<String> handler)");
    private static final Claim RETRIED = Claim.of(
                    "transient-errors-are-retried", "a record is retried until a transient error ends")
            .after(PARKED);
    private static final Claim NONE_LOST = Claim.of("no-record-is-lost", "a crash or a failed write loses no record")
            .after(PARKED);

    public DeadLetters() {
        super(withHeadlines(named("kafka/dead-letters"))
                .on(Topics.ONE_BROKER)
                .given(draw -> draw.word("topic", "payments-"))
                .setUp(WorkerGroup::prepare)
                .setUp(bench -> {
                    String topic = bench.given().value("topic");
                    Topics.create(bench, topic, 1);
                    Topics.append(bench, topic, 1, List.of("10", "20", "thirty", "40"));
                })
                .program(2, PARKED, RETRIED, NONE_LOST)
                .independentSearches(
                        PARKED.holdsWhen(
                                "some records are invalid",
                                run -> new ConsumeScenarios(run, 0)
                                        .consumeAll()
                                        .consumeMore()
                                        .expectProcessedOrParked()),
                        RETRIED.holdsWhen(
                                "a transient error lasts",
                                run -> new ConsumeScenarios(run, FAILURES_IN_LONG_OUTAGE)
                                        .awaitEachRetry()
                                        .expectProcessedOrParked()
                                        .expectOrder()),
                        NONE_LOST
                                .holdsWhen(
                                        "consume crashes",
                                        run -> new ConsumeScenarios(run, run.hasFailed(RETRIED) ? 0 : 1)
                                                .crashAnywhere()
                                                .expectProcessedOrParked())
                                .budget(15),
                        NONE_LOST
                                .holdsWhen("the broker refuses a dead letter", ConsumeScenarios::refuseADeadLetter)
                                .startedEarly(),
                        NONE_LOST.holdsForOrdinaryData("the data is varied", OrdinaryScenarios::validRecords),
                        PARKED.holdsForOrdinaryData("varied records are invalid", OrdinaryScenarios::invalidRecords))
                .extended(KafkaFaults.searches(run -> new ConsumeScenarios(run, 1))));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit().shares(4, NONE_LOST).shares(3, PARKED, RETRIED));
    }

    private static Builder withHeadlines(Builder exercise) {
        return exercise.onFailure(
                        "the handler gets the invalid record", "Your code did not pass a record to the handler.")
                .onFailure("the handler gets {1}", "Your code did not pass a record to the handler.")
                .onFailure("{0} is not skipped", "Your code skipped a record whose dead letter the broker had refused.")
                .onFailure(
                        "{1} is tried again within a second, until it is processed",
                        "Your code did not retry a record in time after a transient error.")
                .onFailure(
                        "each record is processed or parked",
                        "Your code committed past records that it had neither processed nor parked.")
                .onFailure(OrdinaryScenarios.PARKED, "Your code did not park an invalid record as it was.")
                .onFailure("only invalid records are parked", "Your code parked a valid record.")
                .onFailure("{0} is parked with its key {1}", "Your code parked a record without its original key.")
                .onFailure(
                        "{0} is parked with the header {1}={2}",
                        "Your code parked a record with a missing or wrong header.")
                .onFailure(
                        "later records of the partition wait",
                        "Your code processed the records of a partition out of order.");
    }
}
