package quorumbook.labs.kafka.idempotence;

import static quorumbook.labs.kit.Verdicts.pass;

import java.util.List;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.Topics;

/** An idempotent producer's own retries create no duplicates. A second send by the application does. */
public final class Idempotence extends Exercise {
    public Idempotence() {
        super(named("kafka/idempotence")
                .on(Topics.ONE_BROKER)
                .given(draw -> draw.word("topic", "payments-"))
                .setUp(bench -> Topics.create(bench, bench.given().value("topic"), 1))
                .trial(1, trial -> new PublishScenario(trial).run()));
    }

    @Override
    public List<Check> checks() {
        String written = "values-are-written";
        return List.of(
                check(
                        written,
                        "publish writes each value once, in order",
                        Checks.callable(
                                "void publish(String topic, List<String> values)",
                                eachOnceInOrder(PublishScenario.NO_FAULT))),
                check(
                                "waits-for-a-late-reply",
                                "publish waits for a late reply, and writes no duplicate",
                                eachOnceInOrder(PublishScenario.LATE_REPLY))
                        .after(written),
                check(
                                "no-duplicate-after-a-lost-reply",
                                "a lost reply causes no duplicate",
                                eachOnceInOrder(PublishScenario.LOST_REPLIES))
                        .after(written),
                check(
                                "no-gap-after-a-lost-request",
                                "the records of a lost request are still written, in order",
                                eachOnceInOrder(PublishScenario.LOST_REQUEST))
                        .after(written));
    }

    private static Judge eachOnceInOrder(String phase) {
        return evidence -> compare(evidence.phase(phase), phase);
    }

    private static Verdict compare(Evidence phase, String when) {
        List<String> expected = phase.get(PublishScenario.VALUES);
        Event.LogSeen log = phase.last(Event.LogSeen.class);
        List<String> found = log.entries().stream().map(Event.LogEntry::value).toList();
        return found.equals(expected)
                ? pass("{0} values, {0} records, in order", found.size())
                : phase.expected("when {0}, the topic has {1} records: {2}", when, expected.size(), expected)
                        .see("kafka-console-consumer --topic {0} --from-beginning --timeout-ms 3000", log.topic())
                        .at(log)
                        .actual(
                                "it has {0}: {1}",
                                found.size(), found.stream().limit(40).toList());
    }
}
