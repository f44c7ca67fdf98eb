package quorumbook.repl.workbook.web;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import quorumbook.labs.text.Texts;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.page.Page;
import quorumbook.repl.workbook.OpenLesson;
import quorumbook.repl.workbook.Workbook;

/**
 * What the templates need for the live page.
 *
 * @param lessonHtml already escaped; empty in the playground
 * @param failure the id of the failing case that the page can show; empty if there is none
 * @param obstacle why clicks are off; empty if they work
 * @param attempt the id that a click sends back; 0 without servers
 * @param frames the ids of the frames that are kept, separated by commas
 * @param placeholder what is shown if there is no stage
 */
public record PageView(
        String lessonId,
        String title,
        String lessonHtml,
        boolean hasExercise,
        Optional<CheckView> check,
        String failure,
        String obstacle,
        long attempt,
        String frames,
        Optional<StageView> stage,
        String placeholder) {

    static PageView of(WorkbookMonitor monitor, Optional<String> obstacle, LessonHtml html) {
        Workbook workbook = monitor.workbook();
        Optional<AttemptMonitor> attempt = monitor.attempt();
        List<Frame> frames = attempt.map(each -> each.recording().frames()).orElse(List.of());
        StageView.Mode mode = monitor.isChecking() ? StageView.Mode.CHECKING : StageView.Mode.LIVE;
        OpenLesson lesson = workbook.lesson();
        AttemptSession session = workbook.session();
        boolean inPlayground = workbook.playground().isPresent();
        Optional<LastFailure.Shown> failure = monitor.failure();
        // The page's header has the title.
        Page text = inPlayground ? Page.empty() : lesson.reading().pageWithoutTitle();
        return new PageView(
                workbook.location().toString(),
                inPlayground ? Texts.of("Playground") : lesson.content().title(),
                html.of(text),
                session.hasExercise(),
                session.latestReport()
                        .map(report -> CheckView.of(
                                report,
                                frames,
                                monitor.lastCheckEnd(),
                                failure.map(shown -> shown.page().check().headline()))),
                failure.map(shown -> Long.toString(shown.id())).orElse(""),
                obstacle.orElse(""),
                attempt.map(AttemptMonitor::id).orElse(0L),
                frames.stream().map(frame -> Long.toString(frame.id())).collect(Collectors.joining(",")),
                attempt.flatMap(each -> StageView.current(each, mode)),
                placeholder(session));
    }

    private static String placeholder(AttemptSession session) {
        if (!session.hasLab()) {
            return "This lesson has no servers. Type /next at the prompt, or /play for a cluster to try things on.";
        }
        if (!session.isStarted()) {
            return "Your unfinished attempt at another lesson has the servers. Return to it, or run something here.";
        }
        return session.preparing()
                .or(() -> session.attemptNow().map(ready -> Texts.of("ready")))
                .map(phase -> Texts.of("Preparing the servers: {0} …", phase))
                .orElse("The servers could not be started. The prompt says why.");
    }
}
