package quorumbook.repl.workbook.web;

import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.net.http.Assets;
import quorumbook.repl.net.http.PageGuard;
import quorumbook.repl.net.http.PageUpdates;
import quorumbook.repl.net.http.Secrets;
import quorumbook.repl.net.http.Templates;
import quorumbook.repl.net.http.WebServer;
import quorumbook.repl.page.RemoteCommands;
import quorumbook.repl.page.failure.FailurePage;
import quorumbook.repl.page.figure.FigureView;
import quorumbook.repl.page.timeline.Timeline;
import quorumbook.repl.workbook.Workbook;

/** Serves the page of {@code /web} on loopback. */
public final class LivePage implements AutoCloseable {
    private static final Duration UPDATE_GAP = Duration.ofMillis(60);

    private final PageGuard guard = new PageGuard(Secrets.create());
    private final PageUpdates updates = new PageUpdates(UPDATE_GAP);
    private final String identity = Secrets.create();
    private final BrowserLauncher browser = new BrowserLauncher();
    private final Outputs outputs;
    private final LessonHtml lessonHtml = new LessonHtml();
    private final WorkbookMonitor monitor;
    private final Clicks clicks;
    private final WebServer server;

    private LivePage(Workbook workbook, RemoteCommands commands) {
        monitor = new WorkbookMonitor(workbook, updates::signal);
        outputs = new Outputs(workbook);
        clicks = new Clicks(monitor, commands, outputs);
        server = WebServer.start(this::addRoutes);
    }

    /**
     * Call it on the prompt's thread.
     */
    public static LivePage start(Workbook workbook, RemoteCommands commands) throws InterruptedException {
        LivePage page = new LivePage(workbook, commands);
        try {
            page.monitor.start();
            workbook.screen().setListener(Optional.of(page.outputs));
            return page;
        } catch (InterruptedException | RuntimeException e) {
            page.close();
            throw e;
        }
    }

    public URI address() {
        return guard.address(server);
    }

    /** Returns false if no browser could be started. */
    public boolean openInBrowser() {
        return browser.open(address());
    }

    /** Runs what was entered at the prompt, and keeps its output if the page has a place for it. */
    public <T> T recording(String input, Supplier<T> run) {
        outputs.inputStarted(input.strip());
        try {
            return run.get();
        } finally {
            outputs.inputEnded();
            updates.signal();
        }
    }

    private void addRoutes(JavalinConfig config) {
        guard.install(config);
        Assets.serve(config, guard, LivePage.class, "web.css", "web.js", "workbook.css", "workbook.js", "page.js");
        Assets.serve(config, guard, LivePage.class, "editor.css", "editor.js", "program.js", "java.js");
        String importMap = Assets.serveModules(config, guard);
        Assets.serve(config, guard, Timeline.class, "picture.css");
        Assets.serve(config, guard, FailurePage.class, "failure.css", "failure.js");
        Assets.serve(config, guard, FigureView.class, "figure.css", "figure.js");
        config.routes.get(guard.path("failure"), request -> sendFailure(request, FailurePage::fragment));
        config.routes.get(guard.path("failure.html"), request -> {
            request.header("Content-Disposition", "attachment");
            sendFailure(request, FailurePage::document);
        });
        config.routes.get(guard.path(""), request -> {
            browser.deleteRedirect();
            request.html(Templates.render(
                    "web/page.jte", new PageView.Document(view(), PageGuard.nonce(request), importMap)));
        });
        config.routes.sse(
                guard.path("events"), client -> updates.stream(client, () -> Templates.render("web/live.jte", view())));
        new ProgramRoutes(monitor.workbook()).addTo(config, guard);
        config.routes.get(guard.path("frame"), this::sendFrame);
        config.routes.post(
                guard.path("action"),
                request -> reply(
                        request,
                        clicks.run(
                                request.formParam("attempt"), request.formParam("verb"), request.formParam("server"))));
        config.routes.post(
                guard.path("button"),
                request -> reply(
                        request,
                        clicks.press(
                                request.formParam("place"),
                                Objects.requireNonNullElse(request.formParam("button"), ""),
                                Objects.requireNonNullElse(request.formParam("answer"), ""))));
    }

    private static void reply(Context request, Clicks.Result result) {
        request.status(result.status())
                .contentType("text/plain; charset=utf-8")
                .result(Translator.current().text(result.message()));
    }

    private PageView view() {
        return PageView.of(identity, clicks, lessonHtml);
    }

    private void sendFailure(Context request, Function<FailurePage, String> html) {
        monitor.failure()
                .ifPresentOrElse(
                        shown -> request.html(html.apply(shown.page())), () -> request.status(HttpStatus.NOT_FOUND));
    }

    /** Sends the frame with the parameter {@code id}, or the state at this moment if there is none. */
    private void sendFrame(Context request) {
        String id = request.queryParam("id");
        Optional<StageView> stage = monitor.attempt().flatMap(attempt -> {
            List<Frame> frames = attempt.recording().frames();
            return id == null
                    ? StageView.current(attempt, StageView.Mode.FROZEN)
                    : frames.stream()
                            .filter(frame -> Long.toString(frame.id()).equals(id))
                            .findFirst()
                            .map(frame -> StageView.past(attempt, frame, frames));
        });
        if (stage.isPresent()) {
            request.html(Templates.render("web/stage.jte", stage.get()));
        } else {
            request.status(HttpStatus.NOT_FOUND).result(Translator.current().text("That moment is no longer kept."));
        }
    }

    @Override
    public void close() {
        monitor.workbook().screen().setListener(Optional.empty());
        browser.deleteRedirect();
        updates.close();
        try {
            monitor.close();
        } finally {
            server.close();
        }
    }
}
