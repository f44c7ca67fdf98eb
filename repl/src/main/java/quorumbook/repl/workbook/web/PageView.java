package quorumbook.repl.workbook.web;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import quorumbook.lessons.Lesson;
import quorumbook.repl.workbook.Desk;

/**
 * What the templates need for the live page.
 *
 * @param lessonHtml already escaped; empty in the playground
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
        String obstacle,
        long attempt,
        String frames,
        Optional<StageView> stage,
        String placeholder) {

    static PageView of(WorkbookMonitor monitor, Optional<String> obstacle, LessonHtml html) {
        Desk desk = monitor.desk();
        Optional<AttemptMonitor> attempt = monitor.attempt();
        List<Frame> frames = attempt.map(each -> each.recording().frames()).orElse(List.of());
        StageView.Mode mode = monitor.isChecking() ? StageView.Mode.CHECKING : StageView.Mode.LIVE;
        Lesson lesson = desk.lesson();
        // The page's header has the title.
        String text = desk.stepText().replaceFirst("\\A# .*\\n", "");
        return new PageView(
                lesson.id().toString(),
                lesson.title(),
                html.of(text),
                desk.book().lab(lesson.id()).isPresent(),
                desk.latestReport().map(report -> CheckView.of(report, frames, monitor.lastCheckEnd())),
                obstacle.orElse(""),
                attempt.map(AttemptMonitor::id).orElse(0L),
                frames.stream().map(frame -> Long.toString(frame.id())).collect(Collectors.joining(",")),
                attempt.flatMap(each -> StageView.current(each, mode)),
                placeholder(desk));
    }

    private static String placeholder(Desk desk) {
        if (!desk.hasLab()) {
            return "This lesson has no servers. Type /next at the prompt, or /play for a cluster to try things on.";
        }
        return desk.preparing()
                .or(() -> desk.attemptNow().map(ready -> "ready"))
                .map(phase -> "Preparing the servers: " + phase + " …")
                .orElse("The servers could not be started. The prompt says why.");
    }
}
