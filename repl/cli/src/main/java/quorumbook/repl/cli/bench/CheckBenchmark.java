package quorumbook.repl.cli.bench;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.Lab;
import quorumbook.labs.cluster.Progress;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.page.CapturingScreen;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.runtime.AppContext;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.command.PromptConversation;

/** Measures the time from {@code /check} to its verdict: after the model answer if that is installed, or else with nothing solved. */
final class CheckBenchmark implements SpeedBenchmark {
    private static final int WARM_UPS = 2;
    private static final long SEED = 1;

    private final AppContext app;
    private final CourseContent content;
    private final LessonId lesson;
    private final Figure figure;
    private Optional<Workbook> workbook = Optional.empty();

    CheckBenchmark(AppContext app, CourseContent content, Lab lab) {
        this.app = app;
        this.content = content;
        this.lesson = LessonId.of(lab.id().toString());
        this.figure = new Figure("check-" + lesson.name(), "/check to its verdict", Unit.SECONDS);
    }

    @Override
    public List<Figure> figures() {
        return List.of(figure);
    }

    @Override
    public void prepare(Set<String> wanted, Progress progress) throws Exception {
        CapturingScreen screen = new CapturingScreen();
        Workbook openWorkbook = Workbook.inMemory(app, content, screen, () -> SEED);
        workbook = Optional.of(openWorkbook);
        openWorkbook.navigator().open(lesson, SEED, 0);
        progress.phase("starting " + openWorkbook.session().lab().cluster().describe());
        openWorkbook.session().attempt();
        PromptConversation dialogue = new PromptConversation(openWorkbook);
        progress.phase("doing the exercise");
        for (String input : dialogue.inputs(content.answer(lesson).orElse(""))) {
            dialogue.submit(input);
        }
        for (int run = 0; run < WARM_UPS; run++) {
            measureQuorumbook(wanted);
        }
    }

    @Override
    public Map<String, Double> measureQuorumbook(Set<String> wanted) {
        PromptConversation dialogue = new PromptConversation(workbook.orElseThrow());
        long startNanos = System.nanoTime();
        InputResult turn = dialogue.submit("/check");
        double seconds = figure.unit().of(System.nanoTime() - startNanos);
        if (turn == InputResult.LEAVE || workbook.get().session().latestReport().isEmpty()) {
            throw new IllegalStateException("/check came to no verdict");
        }
        return Map.of(figure.name(), seconds);
    }

    @Override
    public void close() {
        workbook.ifPresent(Workbook::close);
    }
}
