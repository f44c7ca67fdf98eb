package quorumbook.labs;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Note;

/**
 * An extra run that a grader makes after a failed trial. It tries the other checks too, so that a mistake costs only the points of the
 * checks that it breaks. Its events follow the trial's in the history, and cannot change whether the exercise is passed.
 */
public interface ScoringRun {
    Note<Boolean> BEGUN = Note.flag("scoring run begun");

    /** An infrastructure failure during the scoring run. If there is one, no failure that the scoring run has found counts. */
    Note<String> TROUBLE = Note.text("trouble in the scoring run");

    /** How many shares of the points the check is worth, unless a rubric sets them. */
    int shares(Check check);

    /** Returns the new events, with the workers' diagnostics at their end. */
    List<Event> run(Bench bench, Report failed) throws InterruptedException;

    /** The verdicts that give the points. At least one is a fail. */
    List<Report.Judged> judge(Report failed, History whole);

    /** The partial credit for checks that have not passed, by check id. */
    default Map<String, PartialShare> partialShares(Report scored) {
        return Map.of();
    }

    static boolean isIn(History history) {
        return BEGUN.in(history).isPresent();
    }

    /** The history without its scoring run. */
    static History before(History history) {
        return history.untilLast(BEGUN.name());
    }

    /**
     * Cuts the history after the phase that contains {@code failure}, and drops the later diagnostics too. They could be mistaken for this
     * failure's, because later phases of a scoring run reuse the workers' names.
     */
    static History upToPhaseOf(History history, Event failure) {
        List<Event> events = history.withoutOutput().events();
        int end = events.indexOf(failure) + 1;
        while (end < events.size() && !(events.get(end) instanceof Event.Phase)) {
            end++;
        }
        if (!isIn(history) || end == events.size()) {
            return history;
        }
        Instant nextPhase = events.get(end).at();
        List<Event> kept = new ArrayList<>(events.subList(0, end));
        history.all(Event.Diagnostic.class).stream()
                .filter(each -> each.at().isBefore(nextPhase))
                .forEach(kept::add);
        return new History(history.given(), kept);
    }

    static History withTrouble(History history, Instant at, String why) {
        return appended(history, List.of(TROUBLE.event(at, why)));
    }

    /** Adds the events, and keeps all diagnostics at the end. */
    static History appended(History history, List<Event> more) {
        List<Event> events = new ArrayList<>(history.events());
        List<Event> evidence =
                new History(history.given(), more).withoutOutput().events();
        events.addAll(history.withoutOutput().events().size(), evidence);
        events.addAll(more.subList(evidence.size(), more.size()));
        return new History(history.given(), events);
    }
}
