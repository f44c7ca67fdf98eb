package quorumbook.repl.cli.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import quorumbook.labs.Lab;
import quorumbook.labs.Verdict.Outcome;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Progress;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.page.CapturingScreen;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.runtime.AppContext;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.command.PromptConversation;

/** Measures the time from saving a file that {@code /watch} follows to its verdict. The file has the model answer, if that is installed. */
final class WatchBenchmark implements SpeedBenchmark {
    private static final int WARM_UPS = 2;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final AppContext app;
    private final CourseContent content;
    private final LessonId lesson;
    private final Figure figure;
    private final CapturingScreen screen = new CapturingScreen();
    private final Path file;
    private Optional<Workbook> workbook = Optional.empty();
    private Optional<RunningWatch> runningWatch = Optional.empty();
    private int saveCount;

    WatchBenchmark(AppContext app, CourseContent content, Lab lab) {
        this.app = app;
        this.content = content;
        this.lesson = LessonId.of(lab.id().toString());
        this.figure = new Figure("watch-" + lesson.name(), "a saved file to its verdict", Unit.SECONDS);
        this.file = app.run().folder().resolve("saved-" + lesson.name() + ".jsh");
    }

    @Override
    public List<Figure> figures() {
        return List.of(figure);
    }

    @Override
    public void prepare(Set<String> wanted, Progress progress) throws Exception {
        Workbook openWorkbook = Workbook.inMemory(app, content, screen, () -> 1);
        workbook = Optional.of(openWorkbook);
        openWorkbook.navigator().open(lesson);
        progress.phase("starting " + openWorkbook.session().lab().cluster().describe());
        openWorkbook.session().attempt();
        PromptConversation dialogue = new PromptConversation(openWorkbook);
        runningWatch = Optional.of(
                new RunningWatch(dialogue, CompletableFuture.supplyAsync(() -> dialogue.submit("/watch " + file))));
        progress.phase("saving it for the first time");
        for (int run = 0; run < WARM_UPS; run++) {
            measureQuorumbook(wanted);
        }
    }

    @Override
    public Map<String, Double> measureQuorumbook(Set<String> wanted) throws IOException, InterruptedException {
        Optional<String> answer = content.answer(lesson);
        awaitIdle();
        long begun = System.nanoTime();
        Files.writeString(file, answer.orElse("") + "\n// saved " + ++saveCount + "\n");
        awaitIdle();
        double seconds = figure.unit().of(System.nanoTime() - begun);
        Outcome expected = answer.isPresent() ? Outcome.PASS : Outcome.FAIL;
        if (workbook.flatMap(openWorkbook -> openWorkbook.session().latestReport())
                .filter(report -> report.outcome() == expected)
                .isEmpty()) {
            throw new IllegalStateException("the saved file did not come to the verdict that is due");
        }
        return Map.of(figure.name(), seconds);
    }

    /** Waits until {@code /watch} is idle. It prints the file's name whenever it begins to wait: at first, and after each verdict. */
    private void awaitIdle() throws InterruptedException {
        if (!Eventually.holds(TIMEOUT, () -> timesWaited() > saveCount)) {
            throw new IllegalStateException(
                    "/watch was not ready for the next save within " + TIMEOUT.toSeconds() + " s");
        }
    }

    private long timesWaited() {
        return screen.phases().stream()
                .filter(phase -> phase.contains(file.toString()))
                .count();
    }

    @Override
    public void close() {
        runningWatch.ifPresent(RunningWatch::stop);
        workbook.ifPresent(Workbook::close);
    }

    private record RunningWatch(PromptConversation dialogue, CompletableFuture<InputResult> end) {
        /** Sends Ctrl-C until {@code /watch} returns, because the first Ctrl-C may only interrupt a running check. */
        void stop() {
            try {
                Eventually.holds(TIMEOUT, () -> {
                    dialogue.interrupt();
                    return end.isDone();
                });
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
