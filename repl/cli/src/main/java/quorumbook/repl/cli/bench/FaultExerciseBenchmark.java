package quorumbook.repl.cli.bench;

import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import quorumbook.labs.Attempt;
import quorumbook.labs.Lab;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Progress;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.page.CapturingScreen;
import quorumbook.repl.runtime.AppContext;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.command.PromptConversation;

/** Measures an exercise with faults, from ready servers to the verdict on the model answer, and splits that time into categories. */
final class FaultExerciseBenchmark implements SpeedBenchmark {
    private static final Duration READING_TIME = Duration.ofSeconds(5);

    private final AppContext app;
    private final CourseContent content;
    private final LessonId lesson;
    private final Figure figure;
    private final Map<AttemptPart, MeasuredValues> parts = new EnumMap<>(AttemptPart.class);
    private Optional<Workbook> workbook = Optional.empty();
    private long seed;

    FaultExerciseBenchmark(AppContext app, CourseContent content, Lab lab) {
        this.app = app;
        this.content = content;
        this.lesson = LessonId.of(lab.id().toString());
        this.figure = new Figure("parts-" + lesson.name(), "our answer and its verdict", Unit.SECONDS);
    }

    @Override
    public Optional<String> skipReason() {
        return GradedClass.skipReason(content, lesson);
    }

    @Override
    public List<Figure> figures() {
        return List.of(figure);
    }

    @Override
    public String legend() {
        StringJoiner text = new StringJoiner(", ");
        parts.forEach((part, values) -> values.median(part.label())
                .ifPresent(seconds -> text.add(part.label() + String.format(Locale.ROOT, " %.1f s", seconds))));
        return parts.isEmpty() ? "" : "Parts: " + text + ".";
    }

    @Override
    public void prepare(Set<String> wanted, Progress progress) {
        SpeedBenchmark.warm(app.chosenRuntime().backend(), app.run(), progress);
        CapturingScreen screen = new CapturingScreen();
        workbook = Optional.of(Workbook.inMemory(app, content, screen, () -> ++seed));
    }

    @Override
    public Map<String, Double> measureQuorumbook(Set<String> wanted) throws Exception {
        Workbook openWorkbook = workbook.orElseThrow();
        deleteAttemptFiles(openWorkbook);
        long startNanos = System.nanoTime();
        openWorkbook.navigator().open(lesson);
        openWorkbook.session().attempt();
        openWorkbook.session().interpreters().warmUp();
        add(AttemptPart.START, Duration.ofNanos(System.nanoTime() - startNanos));
        Eventually.pause(READING_TIME, "the workers' JVMs start while the learner reads");
        Instant from = Instant.now();
        long ready = System.nanoTime();
        PromptConversation dialogue = new PromptConversation(openWorkbook);
        for (String input : dialogue.inputs(content.answer(lesson).orElseThrow())) {
            dialogue.submit(input);
        }
        dialogue.submit("/check");
        Duration took = Duration.ofNanos(System.nanoTime() - ready);
        Report report = openWorkbook
                .session()
                .latestReport()
                .orElseThrow(() -> new IllegalStateException("/check came to no verdict"));
        if (report.outcome() != Verdict.Outcome.PASS) {
            throw new IllegalStateException("our answer came to " + report.outcome());
        }
        AttemptPart.of(openWorkbook.session().historyForDisplay().events(), from, from.plus(took))
                .forEach(this::add);
        return Map.of(figure.name(), figure.unit().of(took.toNanos()));
    }

    private void add(AttemptPart part, Duration took) {
        parts.computeIfAbsent(part, any -> new MeasuredValues())
                .add(Map.of(part.label(), Unit.SECONDS.of(took.toNanos())));
    }

    @Override
    public void close() {
        workbook.ifPresent(openWorkbook -> {
            try (openWorkbook) {
                deleteAttemptFiles(openWorkbook);
            }
        });
    }

    /** Deletes the attempt's files. A workbook would retain them as a learner's work, but a benchmark does not need them. */
    private static void deleteAttemptFiles(Workbook openWorkbook) {
        openWorkbook.session().attemptIfReady().ifPresent(Attempt::clear);
    }
}
