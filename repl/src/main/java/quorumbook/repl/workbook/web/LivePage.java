package quorumbook.repl.workbook.web;

import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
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
    private final Set<String> tickets = ConcurrentHashMap.newKeySet();
    private final LessonHtml lessonHtml = new LessonHtml();
    private final WorkbookMonitor monitor;
    private final Clicks clicks;
    private final WebServer server;

    private LivePage(Workbook workbook, RemoteCommands commands) {
        monitor = new WorkbookMonitor(workbook, updates::signal);
        clicks = new Clicks(monitor, commands);
        server = WebServer.start(this::addRoutes);
    }

    /**
     * Call it on the prompt's thread.
     */
    public static LivePage start(Workbook workbook, RemoteCommands commands) throws InterruptedException {
        LivePage page = new LivePage(workbook, commands);
        try {
            page.monitor.start();
            return page;
        } catch (InterruptedException | RuntimeException e) {
            page.close();
            throw e;
        }
    }

    public URI address() {
        return guard.address(server);
    }

    /** Redirects to the page once. It is for a browser's command line, which other users of the machine can read. */
    public URI singleUseAddress() {
        String secret = Secrets.create();
        tickets.clear();
        tickets.add(secret);
        return address().resolve("/open/" + secret);
    }

    private void addRoutes(JavalinConfig config) {
        config.routes.before("/open/{ticket}", this::redeemTicket);
        guard.install(config);
        Assets.serve(config, guard, LivePage.class, "web.css", "web.js");
        Assets.serve(config, guard, Timeline.class, "picture.css");
        Assets.serve(config, guard, FailurePage.class, "failure.css", "failure.js");
        Assets.serve(config, guard, FigureView.class, "figure.css", "figure.js");
        config.routes.get(guard.path("failure"), request -> sendFailure(request, FailurePage::fragment));
        config.routes.get(guard.path("failure.html"), request -> {
            request.header("Content-Disposition", "attachment");
            sendFailure(request, FailurePage::document);
        });
        config.routes.get(guard.path(""), request -> request.html(Templates.render("web/page.jte", view())));
        config.routes.sse(
                guard.path("events"), client -> updates.stream(client, () -> Templates.render("web/live.jte", view())));
        config.routes.get(guard.path("frame"), this::sendFrame);
        config.routes.post(guard.path("action"), request -> {
            Clicks.Result result =
                    clicks.run(request.formParam("attempt"), request.formParam("verb"), request.formParam("server"));
            request.status(result.status())
                    .contentType("text/plain; charset=utf-8")
                    .result(Translator.current().text(result.message()));
        });
    }

    private void redeemTicket(Context request) {
        String given = request.pathParam("ticket");
        if (tickets.stream().anyMatch(ticket -> Secrets.matches(ticket, given)) && tickets.remove(given)) {
            request.status(HttpStatus.FOUND)
                    .header("Location", address().toString())
                    .skipRemainingHandlers();
        }
    }

    private PageView view() {
        return PageView.of(monitor, clicks.obstacle(), lessonHtml);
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
        updates.close();
        try {
            monitor.close();
        } finally {
            server.close();
        }
    }
}
