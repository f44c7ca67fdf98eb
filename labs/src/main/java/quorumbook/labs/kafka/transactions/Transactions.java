package quorumbook.labs.kafka.transactions;

import java.util.List;
import java.util.Map;
import quorumbook.labs.Check;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Search;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.WorkerGroup;

/** A service that reads one topic and writes another produces each result exactly once, across crashes and despite a zombie. */
public final class Transactions extends Exercise {
    private static final String READS = "convert reads a topic";
    private static final String TWO_RUN = "two instances run";
    private static final String ABORTED = "the input has an aborted record";
    private static final String CRASHES = "convert crashes";
    private static final String REFUSED = "the broker refuses a result";
    private static final String ZOMBIE = "a paused instance is replaced";

    public Transactions() {
        super(named("kafka/transactions")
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
                .search(
                        2,
                        Search.when(
                                READS,
                                run -> new Pipeline(run, "a")
                                        .start()
                                        .convertSteadyInput()
                                        .expectExactlyOnce()),
                        Search.when(TWO_RUN, Transactions::twoInstances),
                        Search.when(
                                ABORTED,
                                run -> new Pipeline(run, "a")
                                        .abortAnInput()
                                        .start()
                                        .expectExactlyOnce()),
                        Search.when(
                                REFUSED,
                                run -> new Pipeline(run, "a").refuseAResult().expectExactlyOnce()),
                        Search.when(
                                        CRASHES,
                                        run -> new Pipeline(run, "a")
                                                .crashAnywhere()
                                                .expectExactlyOnce())
                                .budget(13),
                        Search.when(
                                        ZOMBIE,
                                        run -> new Pipeline(run, "a")
                                                .pauseAnywhere()
                                                .expectExactlyOnce())
                                .budget(4)));
    }

    private static void twoInstances(Case run) throws Exception {
        Pipeline first = new Pipeline(run, "a").start();
        Pipeline second = new Pipeline(run, "b");
        run.step("an instance with another name starts, for other topics", second::start);
        first.convertMore().expectExactlyOnce();
    }

    @Override
    public List<Check> checks() {
        String converted = "records-are-converted";
        return List.of(
                check(
                        converted,
                        "convert writes the results and commits the offsets",
                        Checks.callable(
                                "void convert(String input, String output, String group, String instance)",
                                Checks.completes(READS, TWO_RUN))),
                check("aborted-input-is-ignored", "an aborted record has no result", Checks.completes(ABORTED))
                        .after(converted),
                check(
                                "each-result-appears-once",
                                "a failed write or a crash neither loses nor repeats a result",
                                Checks.completes(REFUSED, CRASHES))
                        .after(converted),
                check(
                                "zombie-stops",
                                "an instance that was replaced stops, and changes nothing",
                                Checks.completes(ZOMBIE))
                        .after(converted));
    }
}
