package quorumbook.labs.kit;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import quorumbook.labs.Check;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;

/** Marks a history with its exercise's revision, and finds the judges of that revision. */
final class Revisions {
    private Revisions() {}

    static int of(History history) {
        return Evidence.of(history)
                .lastTrial()
                .find(TrialNotes.REVISION)
                .filter(text -> text.matches("\\d{1,9}"))
                .map(Integer::parseInt)
                .orElse(1);
    }

    /** Adds the revision note if it is missing. A trial records it when it begins, but an inspection does not. */
    static History withRevisionNote(History history, int revision, Instant now) {
        if (of(history) == revision) {
            return history;
        }
        Event note = TrialNotes.REVISION.event(now, Integer.toString(revision));
        return new History(
                history.given(),
                Stream.concat(history.events().stream(), Stream.of(note)).toList());
    }

    static List<Check> checksFor(History history, List<Check> checks, List<Map<String, Judge>> earlierJudges) {
        int index = of(history) - 1;
        Map<String, Judge> judges = index >= 0 && index < earlierJudges.size() ? earlierJudges.get(index) : Map.of();
        Evidence evidence = Evidence.of(history);
        return checks.stream()
                .map(check -> TrialChecks.adaptedToTrial(check, evidence, judges))
                .toList();
    }
}
