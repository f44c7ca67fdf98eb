package quorumbook.repl.workbook.web;

import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.util.JavalinBindException;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import quorumbook.labs.text.Texts;
import quorumbook.lessons.text.LimitedInput;
import quorumbook.repl.file.SavedText;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.net.http.Assets;
import quorumbook.repl.net.http.PageGuard;
import quorumbook.repl.net.http.Secrets;
import quorumbook.repl.net.http.Templates;
import quorumbook.repl.net.http.WebServer;
import quorumbook.repl.page.Conversation;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.page.RemoteCommands;
import quorumbook.repl.page.failure.FailurePage;
import quorumbook.repl.page.figure.FigureView;
import quorumbook.repl.page.timeline.Timeline;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.html.Markdown;

/** Serves the live page, which the command {@code /web} opens in a browser, on the loopback interface. */
public final class LivePage implements AutoCloseable {
    private static final int MAX_DOWNLOAD_BYTES = 16 << 20;
    private static final int MAX_PORT = 65_535;

    private final PageGuard guard = new PageGuard(Secrets.create());
    private final PageStreams updates = new PageStreams();
    private final BrowserLauncher browser = new BrowserLauncher();
    private final WorkbookMonitor monitor;
    private final PageScreen screen;
    private final PagePrompt prompt;
    private final WebServer server;

    private LivePage(Workbook workbook, RemoteCommands commands, Conversation conversation, int port) {
        monitor = new WorkbookMonitor(workbook, updates::signal);
        screen = new PageScreen(
                workbook, commands, new Transcript(), new PageFiles(), new LessonHtml(workbook.content()));
        prompt = new PagePrompt(
                workbook, conversation, screen.transcript(), screen.html().links());
        try {
            server = WebServer.start(config -> {
                config.jetty.port = port;
                addRoutes(config);
            });
        } catch (JavalinBindException e) {
            throw new IllegalArgumentException(
                    Texts.of(
                            "Port {0} is in use or reserved, so the page was not started. Choose another with --port.",
                            Integer.toString(port)),
                    e);
        }
    }

    /** Parses a port. {@code source} names the option or variable that gave the text, for the error message. */
    public static int port(String source, String text) {
        if (!text.matches("[1-9]\\d{0,4}") || Integer.parseInt(text) > MAX_PORT) {
            throw new IllegalArgumentException(
                    Texts.of("{0} needs a port from 1 to 65535, such as 8111, but got '{1}'.", source, text));
        }
        return Integer.parseInt(text);
    }

    /**
     * Starts the server on {@code port}, or on any free port if that is 0. Call it on the prompt's thread.
     *
     * @throws IllegalArgumentException with a message for the learner, if the port cannot be used
     */
    public static LivePage start(Workbook workbook, RemoteCommands commands, Conversation conversation, int port)
            throws InterruptedException {
        LivePage page = new LivePage(workbook, commands, conversation, port);
        try {
            page.monitor.start();
            if (workbook.screen().isAttended()) {
                page.updates.reportWorkbookEndOnClose();
            }
            workbook.mirror().setListener(Optional.of(page.screen));
            return page;
        } catch (InterruptedException | RuntimeException e) {
            page.close();
            throw e;
        }
    }

    /** Call this before {@link #close} if the workbook keeps running, so that the page does not ask the learner to restart Quorumbook. */
    public void noteThatWorkbookContinues() {
        updates.reportPageEndOnClose();
    }

    public URI address() {
        return guard.address(server);
    }

    /** Returns false if no browser could be started. */
    public boolean openInBrowser() {
        return browser.open(address());
    }

    /** Runs what was entered at the prompt, and adds it to the transcript. */
    public InputResult runAndRecord(String input, Supplier<InputResult> run) {
        try {
            return prompt.record(input.strip(), run);
        } finally {
            updates.signal();
        }
    }

    private void addRoutes(JavalinConfig config) {
        guard.install(config);
        Assets.serve(config, guard, LivePage.class, "web.css", "web.js", "workbook.css", "workbook.js", "page.js");
        Assets.serve(config, guard, LivePage.class, "editor.css", "editor.js", "program.js", "java.js");
        Assets.serve(config, guard, LivePage.class, "prompt.css", "prompt.js", "transcript.js", "send.js", "lesson.js");
        Assets.serve(config, guard, LivePage.class, "address.js", "main-button.js");
        Assets.serve(config, guard, Markdown.class, "book.css");
        String importMap = Assets.serveModules(config, guard);
        Assets.serve(config, guard, LivePage.class, "panels.css", "dividers.js");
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
                    "web/page.jte",
                    new PageView.Document(
                            view(new SentParts()),
                            monitor.workbook().content().languages().tags(),
                            PageGuard.nonce(request),
                            importMap)));
        });
        config.routes.sse(guard.path("events"), client -> {
            SentParts sent = new SentParts();
            updates.stream(client, () -> Templates.render("web/live.jte", view(sent.nextUpdate())));
        });
        config.routes.get(guard.path("frame"), this::sendFrame);
        config.routes.get(
                guard.path("glossary"), request -> request.html(screen.html().glossary()));
        config.routes.get(
                guard.path("search"), request -> request.html(screen.html().search(Requests.parameter(request, "q"))));
        config.routes.get(guard.path("download"), this::sendFile);
        config.routes.exception(Refusal.class, Refusal::sendTo);
        new ProgramRoutes(monitor.workbook(), screen.files(), prompt).addTo(config, guard);
        new PromptRoutes(monitor, screen, prompt).addTo(config, guard);
    }

    private PageView view(SentParts sent) {
        return PageView.of(updates.identity(), sent, monitor, screen, prompt);
    }

    /** Sends a file as an attachment, so that the browser never renders it with the page's origin. */
    private void sendFile(Context request) throws Refusal {
        Path file = screen.files()
                .download(Requests.parameter(request, "file"))
                .orElseThrow(() -> new Refusal(HttpStatus.NOT_FOUND, "No command has offered that file."));
        String name = URLEncoder.encode(String.valueOf(file.getFileName()), StandardCharsets.UTF_8)
                .replace("+", "%20");
        try {
            request.result(LimitedInput.read(file, MAX_DOWNLOAD_BYTES))
                    .contentType("application/octet-stream")
                    .header("Content-Disposition", "attachment; filename*=UTF-8''" + name);
        } catch (IOException e) {
            throw new Refusal(HttpStatus.NOT_FOUND, SavedText.unreadableMessage(file, e));
        }
    }

    private void sendFailure(Context request, Function<FailurePage, String> html) {
        monitor.failure()
                .ifPresentOrElse(
                        shown -> request.html(html.apply(shown.page())), () -> request.status(HttpStatus.NOT_FOUND));
    }

    /** Sends the past cluster state that the query parameter {@code id} selects, or the current state if that parameter is missing. */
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
        monitor.workbook().mirror().setListener(Optional.empty());
        browser.deleteRedirect();
        updates.close();
        try {
            monitor.close();
        } finally {
            server.close();
        }
    }
}
