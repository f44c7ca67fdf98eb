package quorumbook.labs.legacy;

import static quorumbook.labs.kit.Verdicts.pass;

import java.util.List;
import java.util.Map;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Judge;

/** Judges stored histories of revision 1 of the exercise {@code kafka/idempotence}. */
@SuppressWarnings("deprecation") // This judge must not change, so it keeps using deprecated API.
final class IdempotenceJudges {
    private static final Note<List<String>> VALUES = Note.words("values to publish", " ");

    private IdempotenceJudges() {}

    static Map<String, Judge> judges() {
        return Map.of(
                "values-are-written",
                        Checks.callable(
                                "void publish(String topic, List<String> values)", eachOnceInOrder("nothing fails")),
                "waits-for-a-late-reply", eachOnceInOrder("a reply is late"),
                "no-duplicate-after-a-lost-reply", eachOnceInOrder("replies are lost"),
                "no-gap-after-a-lost-request", eachOnceInOrder("a request is lost"));
    }

    private static Judge eachOnceInOrder(String phase) {
        return evidence -> compare(evidence.phase(phase), phase);
    }

    private static Verdict compare(Evidence phase, String when) {
        List<String> expected = phase.get(VALUES);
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
