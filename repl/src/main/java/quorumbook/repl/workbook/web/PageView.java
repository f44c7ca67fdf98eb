package quorumbook.repl.workbook.web;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import quorumbook.labs.text.Texts;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.workbook.OpenLesson;
import quorumbook.repl.workbook.Workbook;

/**
 * What the templates need for the live page.
 *
 * @param identity a secret that the page never sends, by which it tells this server from a later one on the same port
 * @param view the arrangement that suits this step: "lesson", "code" or "cluster"
 * @param program the id of the programming exercise; empty in other lessons
 * @param check empty in a lesson without an exercise
 * @param phase what the running command is doing
 * @param question what a command from the page is asking
 * @param failure the id of the failing case that the page can show; empty if there is none
 * @param obstacle why clicks are off; empty if they work
 * @param attempt the id that a click sends back; 0 without servers
 * @param frames the ids of the frames that are kept, separated by commas
 * @param placeholder what is shown if there is no stage
 */
public record PageView(
        String identity,
        String lessonId,
        String title,
        String view,
        String program,
        boolean hasServers,
        boolean isAtTask,
        LessonView lesson,
        Optional<CheckPanel> check,
        String phase,
        Optional<String> question,
        String failure,
        String obstacle,
        long attempt,
        String frames,
        Optional<StageView> stage,
        String placeholder) {

    /** The whole page, with what only its head needs. */
    public record Document(PageView page, String nonce, String importMap) {}

    static PageView of(String identity, Clicks clicks, LessonHtml html) {
        WorkbookMonitor monitor = clicks.monitor();
        Outputs outputs = clicks.outputs();
        Workbook workbook = monitor.workbook();
        Optional<AttemptMonitor> attempt = monitor.attempt();
        List<Frame> frames = attempt.map(each -> each.recording().frames()).orElse(List.of());
        StageView.Mode mode = monitor.isChecking() ? StageView.Mode.CHECKING : StageView.Mode.LIVE;
        OpenLesson lesson = workbook.lesson();
        AttemptSession session = workbook.session();
        boolean inPlayground = workbook.playground().isPresent();
        Optional<LastFailure.Shown> failure = monitor.failure();
        boolean hasProgram = workbook.openProgram().isPresent();
        boolean isAtTask = lesson.reading().isAtTask();
        return new PageView(
                identity,
                workbook.location().toString(),
                inPlayground ? Texts.of("Playground") : lesson.content().title(),
                inPlayground ? "cluster" : hasProgram && isAtTask ? "code" : "lesson",
                hasProgram ? lesson.id().toString() : "",
                session.hasLab(),
                isAtTask,
                LessonView.of(workbook, outputs, html),
                session.hasExercise() ? Optional.of(CheckPanel.of(monitor, outputs, frames)) : Optional.empty(),
                outputs.phase(),
                clicks.commands().question().filter(any -> clicks.commands().isRemote()),
                failure.map(shown -> Long.toString(shown.id())).orElse(""),
                clicks.obstacle().orElse(""),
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
