package quorumbook.repl.batch;

import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import quorumbook.labs.kit.Message;
import quorumbook.repl.grading.report.MarkingPages;
import quorumbook.repl.grading.report.ReportPages;
import quorumbook.repl.grading.report.ServedReport;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.Mark;
import quorumbook.repl.grading.term.Overrides;
import quorumbook.repl.grading.term.OverridesEditor.Change;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.net.http.Assets;
import quorumbook.repl.net.http.PageGuard;
import quorumbook.repl.net.http.Secrets;
import quorumbook.repl.net.http.WebServer;
import quorumbook.repl.page.timeline.Timeline;
import tools.jackson.databind.json.JsonMapper;

/** Serves the class's report on loopback, with a screen on which the teacher marks a submission or a group. */
public final class MarkingServer implements AutoCloseable {
    private static final String HTML = "text/html; charset=utf-8";
    private static final String TEXT = "text/plain; charset=utf-8";

    private final PageGuard guard = new PageGuard(Secrets.create());
    private final ScheduledExecutorService renewer = Executors.newSingleThreadScheduledExecutor();
    private final Translator translator;
    private final Path out;
    private final Marking marking;
    private final MarkingOutputs files;
    private final MarkingPages pages;
    private final WebServer server;

    /** @param learners for each, the version of the mark that the page has shown */
    record Form(String exercise, Map<String, String> learners, Mark mark) {}

    @SuppressWarnings("FutureReturnValueIgnored") // The task reports its own failures.
    public MarkingServer(GradeRun run, GradeRun.Finished finished, Store store) throws IOException {
        StoredAttempts attempts = new StoredAttempts(store, run.request().book()).withRefusalsOf(run.intakes());
        GradeOutputs outputs = new GradeOutputs(run.request(), attempts);
        translator = run.request().book().translator();
        out = run.request().out();
        marking = new Marking(run, store);
        files = new MarkingOutputs(marking, outputs, run.intakes(), finished);
        ClassScores unmarked = files.score(marking.lastValid().group().with(Overrides.none()));
        pages = translated(() -> new MarkingPages(
                unmarked.grades().results(),
                files.info().withMarks(unmarked.marks()),
                attempts::stored,
                outputs.known()));
        server = WebServer.start(this::install);
        renewer.scheduleWithFixedDelay(files::renew, 2, 2, TimeUnit.SECONDS);
    }

    public URI address() {
        return guard.address(server);
    }

    private void install(JavalinConfig config) {
        guard.install(config);
        Assets.serve(config, guard, Timeline.class, "picture.css");
        Assets.serve(config, guard, MarkingPages.class, "report.css", "marking.css", "marking.js");
        for (String path : List.of("", ReportPages.INDEX)) {
            config.routes.get(
                    guard.path(path),
                    request -> request.contentType(HTML).result(translated(() -> pages.index(report()))));
        }
        config.routes.get(
                guard.path("mark"),
                request -> request.contentType(HTML)
                        .result(translated(() -> pages.submission(
                                        report(),
                                        String.valueOf(request.queryParam("learner")),
                                        String.valueOf(request.queryParam("exercise"))))
                                .orElseThrow(NotFoundResponse::new)));
        config.routes.get(guard.path(ReportPages.LEARNERS + "/<file>"), this::feedback);
        config.routes.get(guard.path("download/{format}"), this::download);
        config.routes.post(guard.path("marks"), request -> save(request, changes(request.body())));
        config.routes.post(guard.path("restore"), request -> save(request, marking.overwritten()));
        config.routes.post(guard.path("undo"), this::undo);
        config.routes.exception(
                IllegalArgumentException.class,
                (wrong, request) -> say(request.status(HttpStatus.CONFLICT), String.valueOf(wrong.getMessage())));
        config.routes.exception(
                IOException.class,
                (failure, request) -> say(
                        request.status(HttpStatus.SERVICE_UNAVAILABLE),
                        Message.of(
                                "{0} Free some disk space, or close the program that has the file open, and try again.",
                                String.valueOf(failure.getMessage()))));
    }

    private ServedReport report() {
        Optional<String> problem = files.failure();
        try {
            marking.current();
        } catch (IOException | IllegalArgumentException e) {
            problem = Optional.of(files.outdatedBy(e));
        }
        Marking.State state = marking.lastValid();
        return new ServedReport(
                state.grades().results(),
                files.info(),
                state.group().overrides(),
                problem,
                overwritten(),
                marking.changes(),
                files.downloads(),
                files.notes());
    }

    private String overwritten() {
        Map<String, String> names = marking.lastValid().grades().names();
        return Remarks.some(marking.overwritten().stream()
                .map(each -> names.get(each.learner()) + " (" + each.exercise() + ")")
                .sorted()
                .toList());
    }

    private static List<Change> changes(String json) {
        Form form = JsonMapper.shared().readValue(json, Form.class);
        return form.learners().entrySet().stream()
                .map(each -> new Change(each.getKey(), form.exercise(), each.getValue(), form.mark()))
                .toList();
    }

    private void save(Context request, List<Change> changes) throws IOException {
        marking.save(changes);
        say(request, Message.of("Saved in overrides.csv for {0}.", learnersOf(changes)));
    }

    private void undo(Context request) throws IOException {
        List<Change> undone = marking.undo(Integer.parseInt(request.body()));
        if (undone.isEmpty()) {
            say(
                    request,
                    Message.of("Nothing was taken back, because those lines of overrides.csv have been edited since."));
            return;
        }
        // Saving has moved on to another learner, who must not get the mark that is typed next.
        request.header(
                "Location",
                MarkingPages.link(undone.get(0).learner(), undone.get(0).exercise()));
        say(request, Message.of("The change for {0} is taken back.", learnersOf(undone)));
    }

    private String learnersOf(List<Change> changes) {
        if (changes.size() != 1) {
            return Message.of("{0} learners", changes.size());
        }
        String learner = changes.get(0).learner();
        return marking.lastValid().grades().names().getOrDefault(learner, learner);
    }

    private void feedback(Context request) throws IOException {
        Path folder = out.resolve(ReportPages.LEARNERS).normalize();
        Path file = folder.resolve(request.pathParam("file")).normalize();
        if (!file.startsWith(folder)) {
            throw new NotFoundResponse();
        }
        files.requirePresentPage(file);
        if (!Files.isRegularFile(file)) {
            throw new NotFoundResponse();
        }
        // The file has a policy of its own, which allows its inline style.
        request.header("Content-Security-Policy", "connect-src 'none'; form-action 'none'; frame-ancestors 'none'")
                .contentType(HTML)
                .result(Files.newInputStream(file));
    }

    private void download(Context request) throws IOException {
        String format = request.pathParam("format");
        if (!files.downloads().contains(format)) {
            throw new NotFoundResponse();
        }
        Path file = files.export(format);
        request.header("Content-Disposition", "attachment; filename=" + format + "-" + file.getFileName())
                .contentType("application/octet-stream")
                .result(Files.newInputStream(file));
    }

    /** The pages have the language of {@code --lang}, although the terminal of {@code grade} is English. */
    private <T> T translated(Supplier<T> work) {
        try (Translator.Scope ignored = translator.selectForThread()) {
            return work.get();
        }
    }

    private void say(Context request, String message) {
        request.contentType(TEXT).result(translator.text(message));
    }

    /** Those of the files that were written last. */
    public ClassScores scores() {
        return files.scores();
    }

    /** Names the files that lack the present marks. */
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(files.info().warnings());
        files.failure().ifPresent(warnings::add);
        if (!overwritten().isEmpty()) {
            warnings.add(Message.of(
                    "These marks were saved here, but overrides.csv no longer has them: {0}. A spreadsheet may have saved an older copy.",
                    overwritten()));
        }
        return warnings;
    }

    /** Waits until the files have the last change. */
    @Override
    public void close() {
        server.close();
        renewer.shutdown();
        files.renew();
    }
}
