package quorumbook.repl.attempt.command;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import quorumbook.labs.Report;
import quorumbook.labs.SearchListener;
import quorumbook.labs.Verdict;
import quorumbook.labs.kit.Drill;
import quorumbook.labs.text.Texts;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Part;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.timeline.Moment;
import quorumbook.repl.page.timeline.Timeline;

/** Judges the cluster as it is now. */
public final class CheckCommand implements CommandHandler<AttemptSession> {

    @Override
    public Reply run(AttemptSession session, Words words) throws Exception {
        boolean details = words.first().equals("details");
        if (repeatsLastReport(session, words)) {
            Report latest = session.latestReport().orElseThrow();
            return Reply.done(Verdicts.page(latest, moments(session, latest)));
        }
        Page.Writing news = Page.writing();
        SearchFeedback feedback = new SearchFeedback(
                line -> {
                    news.page(line);
                    session.screen().show(line);
                },
                session.screen()::busy,
                session.checkListener()::claimPassed,
                session.lastFailedCase(),
                session::setLastFailedCase);
        session.attempt().bench().followSearches(session.screen().isAttended() ? feedback : SearchListener.NONE);
        Report report = session.check();
        Page progress = session.compare(report, feedback.lastCase(), news.done());
        Page above =
                (session.screen().isAttended() ? progress : Page.empty()).then(Measurements.of(session.lab(), report));
        Page page = above.then(
                details || !session.screen().isAttended()
                        ? Verdicts.page(report, moments(session, report))
                        : ScreenVerdict.of(
                                report,
                                moments(session, report),
                                news.page(above).done()));
        return report.outcome() == Verdict.Outcome.PASS
                ? Reply.done(page.then(debrief(session)))
                : Reply.failed(
                        ResetReasons.of(session.attempt(), Optional.empty()).isPresent()
                                ? withResetForHint(page)
                                : page);
    }

    /** No hint can repair such an attempt. */
    private static Page withResetForHint(Page verdict) {
        UnaryOperator<Span> replace = span -> span.equals(Span.code("/hint")) ? Span.code("/reset") : span;
        return new Page(verdict.parts().stream()
                .map(part -> part instanceof Part.Line line
                        ? new Part.Line(line.spans().stream().map(replace).toList(), line.indent(), line.file())
                        : part)
                .toList());
    }

    private static Page debrief(AttemptSession session) {
        if (!(session.lab() instanceof Drill drill)) {
            return Page.empty();
        }
        return Page.writing()
                .gap()
                .line(Span.strong("What happened"))
                .markdown(drill.debrief(drill.causes().drawnBy(session.given().seed())))
                .line(Span.faint(Texts.of(
                        "This symptom has {0} possible causes. /retry gives you the next one.",
                        drill.causes().ids().size())))
                .done();
    }

    /** Whether these arguments show the last report again, instead of checking. */
    public static boolean repeatsLastReport(AttemptSession session, Words words) {
        return words.first().equals("details") && session.latestReport().isPresent();
    }

    /** The moments of the timeline in which a claim broke. The timeline is built only if a check points to one. */
    private static Function<Report.Judged, List<Integer>> moments(AttemptSession session, Report report)
            throws InterruptedException {
        if (report.judged().stream().allMatch(each -> report.evidence(each).isEmpty())) {
            return judged -> List.of();
        }
        Timeline timeline = Timelines.of(session);
        return judged -> Timelines.eventsToShow(report, judged).stream()
                .flatMap(event -> timeline.momentOf(event).stream())
                .map(Moment::number)
                .distinct()
                .sorted()
                .toList();
    }
}
