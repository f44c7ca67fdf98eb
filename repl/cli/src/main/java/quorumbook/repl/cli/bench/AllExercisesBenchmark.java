package quorumbook.repl.cli.bench;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import quorumbook.labs.Lab;
import quorumbook.labs.catalogue.Catalogue;
import quorumbook.labs.cluster.Progress;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.run.GradingTask;
import quorumbook.repl.grading.run.Jobs;
import quorumbook.repl.runtime.AppContext;

/** Measures grading one learner who hands in the model answers of all exercises. */
final class AllExercisesBenchmark implements SpeedBenchmark {
    private static final Figure WALL =
            new Figure("mixed-wall", "all exercises graded, side by side, from no servers", Unit.SECONDS);
    /** This sum includes waiting for processors that other attempts use. To see an exercise's own overhead, measure that exercise alone. */
    private static final Figure ATTEMPTS =
            new Figure("mixed-attempts", "the same, from ready servers, added up", Unit.SECONDS);

    private final AppContext app;
    private final CourseContent content;
    private final List<Lab> labs = Catalogue.labs();
    private Optional<GradedClass> latestRun = Optional.empty();
    private long seed;

    AllExercisesBenchmark(AppContext app, CourseContent content) {
        this.app = app;
        this.content = content;
    }

    @Override
    public List<Figure> figures() {
        return List.of(WALL, ATTEMPTS);
    }

    @Override
    public String legend() {
        return latestRun.map(this::describeTimes).orElse("");
    }

    private String describeTimes(GradedClass graded) {
        String attempts = graded.results().stream()
                .sorted(Comparator.comparing(AttemptResult::exercise))
                .map(AllExercisesBenchmark::time)
                .collect(Collectors.joining(", "));
        return "The last run's attempts: " + attempts + ". Its parts: " + graded.stageTimes() + ".";
    }

    private static String time(AttemptResult result) {
        return LessonId.of(result.exercise()).name() + " "
                + Unit.SECONDS.format(Unit.SECONDS.of(result.took().toNanos()));
    }

    @Override
    public Optional<String> skipReason() {
        return labs.stream()
                .flatMap(lab -> GradedClass.skipReason(content, lesson(lab)).stream())
                .findFirst();
    }

    private static LessonId lesson(Lab lab) {
        return LessonId.of(lab.id().toString());
    }

    @Override
    public void prepare(Set<String> wanted, Progress progress) throws Exception {
        SpeedBenchmark.warm(app.chosenRuntime().backend(), app.run(), progress);
    }

    @Override
    public Map<String, Double> measureQuorumbook(Set<String> wanted) throws Exception {
        seed++;
        List<GradingTask> tasks = labs.stream()
                .map(lab -> GradingTask.of(
                        "learner",
                        lesson(lab),
                        content.answer(lesson(lab), seed).orElseThrow(),
                        seed))
                .toList();
        GradedClass graded =
                GradedClass.of(tasks, Jobs.byDefault(tasks.size()), app, content, UnaryOperator.identity());
        latestRun = Optional.of(graded);
        return Map.of(
                ATTEMPTS.name(), ATTEMPTS.unit().of(graded.totalAttemptTime().toNanos()),
                WALL.name(), WALL.unit().of(graded.took().toNanos()));
    }
}
