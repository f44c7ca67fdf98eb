package quorumbook.labs.kafka.firstclient;

import static quorumbook.labs.kafka.firstclient.ClientScenario.COUNT;
import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;

import java.util.List;
import java.util.stream.Stream;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;

/** The first producer and consumer: a send is asynchronous, and a poll returns only some of the records. */
public final class FirstClient extends Exercise {
    public FirstClient() {
        super(named("kafka/first-client")
                .on(KRaft.combined(1))
                .given(draw -> draw.word("topic", "greetings-"))
                .setUp(bench -> ClientScenario.createTopic(bench, bench.given().value("topic")))
                .trial(2, trial -> new ClientScenario(trial).run()));
    }

    @Override
    public List<Check> checks() {
        String sent = "records-are-sent";
        return List.of(
                check(
                        sent,
                        "sendAll writes each key and value to the topic",
                        Checks.callable(
                                "void sendAll(String topic, Map<String, String> records) and "
                                        + "List<String> readAll(String topic, String group, int count)",
                                e -> areInTheTopic(e.phase(ClientScenario.SEND), "after sendAll"))),
                check(
                                "send-waits-for-the-broker",
                                "sendAll returns only when the broker has the records",
                                e -> areInTheTopic(e.phase(ClientScenario.SLOW), "at the moment when sendAll returns"))
                        .after(sent),
                check("all-records-are-read", "readAll returns a topic from its beginning", FirstClient::allAreRead)
                        .after(sent));
    }

    private static Verdict areInTheTopic(Evidence phase, String when) {
        List<String> expected = phase.get(ClientScenario.RECORDS);
        Event.LogSeen log = phase.last(Event.LogSeen.class);
        List<String> found = log.entries().stream()
                .map(entry -> entry.key().orElse("(no key)") + "=" + entry.value())
                .sorted()
                .toList();
        return found.equals(expected)
                ? pass("all {0} records are in the topic {1}", found.size(), when)
                : phase.expected("{0}, the topic has {1}", when, expected)
                        .see("kafka-console-consumer --topic {0} --from-beginning --timeout-ms 3000", log.topic())
                        .at(log)
                        .actual("it has {0}", found.stream().limit(10).toList());
    }

    private static Verdict allAreRead(Evidence evidence) {
        Evidence phase = evidence.phase(ClientScenario.READ);
        String result = require(phase.results("readAll").stream().findFirst(), "readAll was not called");
        List<String> values =
                Stream.of(result.split(" ")).filter(value -> !value.isEmpty()).toList();
        List<String> old = values.stream()
                .filter(value -> !value.startsWith(ClientScenario.LATE_STEM))
                .sorted()
                .toList();
        List<String> expected = ClientScenario.values(phase.get(ClientScenario.STEM));
        if (old.equals(expected)) {
            return pass("it returned all {0} values", COUNT);
        }
        var failure = phase.expected(
                        "readAll returns the {0} values from {1} to {2}, each once",
                        COUNT, expected.get(0), expected.get(COUNT - 1))
                .at(Event.Called.class);
        if (old.size() < values.size()) {
            return failure.actual(
                    "it returned {0} of them, and {1} that were written while it waited",
                    old.size(), values.size() - old.size());
        }
        // A program with a time limit of its own may give up because the machine is too slow.
        return failure.at(ClientScenario.LATE)
                .actual(
                        "it returned {0} values; the first ones: {1}",
                        values.size(), values.stream().limit(3).toList());
    }
}
