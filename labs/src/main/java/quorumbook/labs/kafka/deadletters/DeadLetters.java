package quorumbook.labs.kafka.deadletters;

import java.util.List;
import quorumbook.labs.Check;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Search;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.WorkerGroup;

/** Each record is processed or parked in a dead-letter topic, also across a crash. A transient error is retried. */
public final class DeadLetters extends Exercise {
    private static final String INVALID = "some records are invalid";
    private static final String OUTAGE = "a transient error lasts";
    private static final String CRASHES = "consume crashes";
    private static final String REFUSED = "the broker refuses a dead letter";

    /** More than the usual limits of three, five or ten retries. */
    private static final int LONG_OUTAGE = 12;

    public DeadLetters() {
        super(named("kafka/dead-letters")
                .on(Topics.ONE_BROKER)
                .given(draw -> draw.word("topic", "payments-"))
                .setUp(WorkerGroup::prepare)
                .setUp(bench -> {
                    String topic = bench.given().value("topic");
                    Topics.create(bench, topic, 1);
                    Topics.append(bench, topic, 1, List.of("10", "20", "thirty", "40"));
                })
                .search(
                        2,
                        Search.when(
                                INVALID,
                                run -> new Payments(run, 0)
                                        .consumeAll()
                                        .consumeMore()
                                        .expectProcessedOrParked()),
                        Search.when(
                                OUTAGE,
                                run -> new Payments(run, LONG_OUTAGE)
                                        .awaitEachRetry()
                                        .expectProcessedOrParked()
                                        .expectOrder()),
                        Search.when(
                                        CRASHES,
                                        run -> new Payments(run, 1)
                                                .crashAnywhere()
                                                .expectProcessedOrParked())
                                .budget(15),
                        Search.when(REFUSED, Payments::refuseADeadLetter).startedEarly()));
    }

    @Override
    public List<Check> checks() {
        String parked = "invalid-records-are-parked";
        return List.of(
                check(
                        parked,
                        "valid records are processed, and invalid ones are parked with their origin",
                        Checks.callable(
                                "void consume(String topic, String deadLetters, String group, java.util.function.Consumer<String> handler)",
                                Checks.completes(INVALID))),
                check(
                                "transient-errors-are-retried",
                                "a record is retried until a transient error ends",
                                Checks.completes(OUTAGE))
                        .after(parked),
                check(
                                "no-record-is-lost",
                                "a crash or a failed write loses no record",
                                Checks.completes(CRASHES, REFUSED))
                        .after(parked));
    }
}
