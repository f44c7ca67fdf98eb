package quorumbook.labs;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Note;

/**
 * What a grader does after a failed trial: it tries the other checks too, so that a mistake costs only what it breaks. Its events follow
 * the trial's in the history, and cannot change whether the exercise is passed.
 */
public interface ScoringRun {
    Note<Boolean> BEGUN = Note.flag("scoring run begun");

    /** Trouble of the machine or the servers. No failure that the scoring run has found counts then. */
    Note<String> TROUBLE = Note.text("trouble in the scoring run");

    /** How many shares of the points the check is worth, unless a rubric sets them. */
    int shares(Check check);

    /** Returns the new events, with the workers' diagnostics at their end. */
    List<Event> run(Bench bench, Report failed) throws InterruptedException;

    /** The verdicts that give the points. At least one is a fail. */
    List<Report.Judged> judge(Report failed, History whole);

    /** By the check's id, for the checks that earn points without having passed. */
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

    /** Without the phases after that event, and without their diagnostics. A scoring run's later failures have workers of the same names. */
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
