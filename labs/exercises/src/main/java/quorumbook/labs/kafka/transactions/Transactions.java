package quorumbook.labs.kafka.transactions;

import java.util.Map;
import java.util.Optional;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.KafkaFaults;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.WorkerGroup;

/** The exercise in which each record must be converted exactly once, despite crashes and a zombie (a replaced, running instance). */
public final class Transactions extends Exercise {
    static final Claim CONVERTED = Claim.of(
                    "records-are-converted", "while nothing fails, convert writes the results and commits the offsets")
            .calling("void convert(String input, String output, String group, String instance)");
    private static final Claim IGNORES_ABORTED = Claim.of("aborted-input-is-ignored", "an aborted record has no result")
            .after(CONVERTED);
    private static final Claim EXACTLY_ONCE = Claim.of(
                    "each-result-appears-once", "a failed write or a crash neither loses nor repeats a result")
            .after(CONVERTED);
    private static final Claim ZOMBIE_STOPS = Claim.of(
                    "zombie-stops", "an instance that was replaced stops, and changes nothing")
            .after(CONVERTED);

    public Transactions() {
        super(withHeadlines(named("kafka/transactions"))
                .on(Topics.ONE_BROKER)
                .given(draw -> draw.word("topic", "sales-"))
                .setUp(WorkerGroup::prepare)
                .setUp(bench -> {
                    Topics.create(bench, bench.given().value("topic"), 1);
                    // This creates __transaction_state, so that the learner's first producer does not wait for it.
                    try (var producer = Topics.producer(bench, Map.of("transactional.id", "quorumbook"))) {
                        producer.initTransactions();
                    }
                })
                .program(2, CONVERTED, IGNORES_ABORTED, EXACTLY_ONCE, ZOMBIE_STOPS)
                .independentSearches(
                        CONVERTED.holdsWhen(
                                "convert reads a topic",
                                run -> new ConvertScenarios(run, "a")
                                        .start()
                                        .convertSteadyInput()
                                        .expectExactlyOnce()),
                        CONVERTED.holdsWhen("two instances run", Transactions::twoInstances),
                        IGNORES_ABORTED.holdsWhen(
                                "the input has an aborted record",
                                run -> new ConvertScenarios(run, "a")
                                        .abortAnInput()
                                        .start()
                                        .expectExactlyOnce()),
                        EXACTLY_ONCE.holdsWhen(
                                "the broker refuses a result",
                                run -> new ConvertScenarios(run, "a")
                                        .refuseAResult()
                                        .expectExactlyOnce()),
                        EXACTLY_ONCE
                                .holdsWhen(
                                        "convert crashes",
                                        run -> new ConvertScenarios(run, "a")
                                                .crashAnywhere()
                                                .expectExactlyOnce())
                                .budget(13),
                        ZOMBIE_STOPS
                                .holdsWhen(
                                        "a paused instance is replaced",
                                        run -> new ConvertScenarios(run, "a")
                                                .pauseAnywhere()
                                                .expectExactlyOnce())
                                .budget(4),
                        EXACTLY_ONCE.holdsForOrdinaryData("the data is varied", ConvertScenarios::ordinaryRecords))
                .extended(
                        KafkaFaults.eviction(run -> new ConvertScenarios(run, "a")),
                        KafkaFaults.takeOver(run -> new ConvertScenarios(run, "a"))));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(
                new PartialCredit().shares(6, EXACTLY_ONCE).shares(2, CONVERTED, IGNORES_ABORTED, ZOMBIE_STOPS));
    }

    private static Builder withHeadlines(Builder exercise) {
        return exercise.onFailure(
                        "it commits within five seconds, also while records keep arriving",
                        "convert did not commit within five seconds.")
                .onFailure("convert tries to write the result", "convert did not send a result.")
                .onFailure(
                        "its input at offset 1 is not skipped",
                        "convert skipped an input whose result the broker had refused.")
                .onFailure("the old instance returns or throws", "An instance kept running after it had been replaced.")
                .onFailure("a read_committed reader gets the results", "convert left a transaction open.")
                .onFailure(
                        "each result has the key and the upper-case value of a committed input",
                        "convert wrote a result that matches no committed input.")
                .onFailure("each result appears once", "convert did not write each result exactly once.");
    }

    private static void twoInstances(Case run) throws Exception {
        ConvertScenarios first = new ConvertScenarios(run, "a").start();
        ConvertScenarios second = new ConvertScenarios(run, "b");
        run.step("an instance with another name starts, for other topics", second::start);
        first.convertMore().expectExactlyOnce();
    }
}
