package quorumbook.labs.legacy;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Judge;

/** Judges stored histories of revision 1 of the exercise {@code kafka/first-client}. */
@SuppressWarnings("deprecation") // This judge must not change, so it keeps using deprecated API.
final class FirstClientJudges {
    private static final int COUNT = 600;
    private static final Note<List<String>> RECORDS = Note.words("records to send", " ");
    private static final Note<String> PREFIX = Note.text("values begin with");
    private static final Note<Boolean> LATE_RECORDS_WRITTEN = Note.flag("more records were written");

    private FirstClientJudges() {}

    static Map<String, Judge> judges() {
        return Map.of(
                "records-are-sent",
                Checks.callable(
                        "void sendAll(String topic, Map<String, String> records) and "
                                + "List<String> readAll(String topic, String group, int count)",
                        e -> areInTheTopic(e.phase("records are sent"), "after sendAll")),
                "send-waits-for-the-broker",
                e -> areInTheTopic(e.phase("the network is slow"), "at the moment when sendAll returns"),
                "all-records-are-read",
                FirstClientJudges::allAreRead);
    }

    private static Verdict areInTheTopic(Evidence phase, String when) {
        List<String> expected = phase.get(RECORDS);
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
        Evidence phase = evidence.phase("the topic was filled earlier");
        String result = require(phase.results("readAll").stream().findFirst(), "readAll was not called");
        List<String> values =
                Stream.of(result.split(" ")).filter(value -> !value.isEmpty()).toList();
        List<String> earlierValues = values.stream()
                .filter(value -> !value.startsWith("late"))
                .sorted()
                .toList();
        List<String> expected = values(phase.get(PREFIX), COUNT);
        if (earlierValues.equals(expected)) {
            return pass("it returned all {0} values", COUNT);
        }
        var failure = phase.expected(
                        "readAll returns the {0} values from {1} to {2}, each once",
                        COUNT, expected.get(0), expected.get(COUNT - 1))
                .at(Event.Called.class);
        if (earlierValues.size() < values.size()) {
            return failure.actual(
                    "it returned {0} of them, and {1} that were written while it waited",
                    earlierValues.size(), values.size() - earlierValues.size());
        }
        // Pointing at this note makes the verdict unknown if the machine was so slow that the program's own timeout may
        // have expired.
        return failure.at(LATE_RECORDS_WRITTEN)
                .actual(
                        "it returned {0} values; the first ones: {1}",
                        values.size(), values.stream().limit(3).toList());
    }

    /** Returns {@code count} numbered values, in sorted order. */
    private static List<String> values(String prefix, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(
                        number -> prefix + "-" + Integer.toString(1000 + number).substring(1))
                .toList();
    }
}
