package quorumbook.repl.attempt.command;

import java.util.List;
import quorumbook.labs.Report;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.page.timeline.Break;
import quorumbook.repl.page.timeline.Timeline;

/** The timeline of the open attempt, marked where the last check found a claim broken. */
public final class Timelines {
    private Timelines() {}

    public static Timeline of(AttemptSession session) throws InterruptedException {
        session.attempt();
        session.screen().busy("reading the server logs");
        try {
            return Timeline.of(
                    session.historyForDisplay(),
                    session.latestReport().map(Timelines::breaks).orElse(List.of()));
        } finally {
            session.screen().idle();
        }
    }

    /** The events worth going to. If the check itself caused the faults, the moment at which a prediction was typed shows nothing. */
    public static List<Event> eventsToShow(Report report, Report.Judged judged) {
        boolean hasFaults = report.history()
                .sinceLast(History.TRIAL)
                .flatMap(trial -> trial.last(Event.Inflicted.class))
                .isPresent();
        return report.evidence(judged).stream()
                .filter(event -> !(hasFaults && event instanceof Event.Predicted))
                .toList();
    }

    private static List<Break> breaks(Report report) {
        return report.judged().stream()
                .map(each -> new Break(Verdicts.heading(report, each), report.evidence(each)))
                .filter(each -> !each.events().isEmpty())
                .toList();
    }
}
