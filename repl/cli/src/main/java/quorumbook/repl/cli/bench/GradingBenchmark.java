package quorumbook.repl.cli.bench;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import quorumbook.labs.Lab;
import quorumbook.labs.cluster.ClusterSpec.Initially;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.Progress;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.grading.run.GradingTask;
import quorumbook.repl.grading.run.Jobs;
import quorumbook.repl.grading.run.RunResult;
import quorumbook.repl.grading.run.Runner;
import quorumbook.repl.runtime.AppContext;

/** Measures grading a class that hands in one exercise. The baseline starts a new cluster for each submission. */
final class GradingBenchmark implements SpeedBenchmark {
    private static final int LEARNERS = 300;
    private static final int KAFKA_LEARNERS = 20;
    private static final int BASELINE_SUBMISSIONS_PER_JOB = 5;

    private final AppContext app;
    private final CourseContent content;
    private final LessonId lesson;
    private final int learners;
    private final Figure figure;
    private long seed;

    GradingBenchmark(AppContext app, CourseContent content, Lab lab) {
        this.app = app;
        this.content = content;
        this.lesson = LessonId.of(lab.id().toString());
        this.learners = lab.cluster() instanceof Ensemble ? LEARNERS : KAFKA_LEARNERS;
        this.figure = new Figure("grade-" + lesson.name(), "a submission of " + learners, Unit.MILLISECONDS);
    }

    /** Whether only the cluster's state is judged. No program runs under faults then, so the servers can be used again at once. */
    static boolean canReuseServers(Lab lab) {
        return lab.programs() == 0 && lab.demands().isEmpty() && lab.cluster().initially() == Initially.RUNNING;
    }

    @Override
    public List<Figure> figures() {
        return List.of(figure);
    }

    @Override
    public String baselineDescription() {
        return "the same engine with a new cluster for each, ended afterwards; both " + Jobs.forThisMachine()
                + " side by side, with all starts, ends and receipts";
    }

    @Override
    public Optional<String> skipReason() {
        return GradedClass.skipReason(content, lesson);
    }

    @Override
    public void prepare(Set<String> wanted, Progress progress) throws Exception {
        SpeedBenchmark.warm(app.chosenRuntime().backend(), app.run(), progress);
        progress.phase("a first class");
        measureBaseline(wanted);
        measureQuorumbook(wanted);
    }

    @Override
    public Map<String, Double> measureQuorumbook(Set<String> wanted) throws Exception {
        return measureGrading(learners, UnaryOperator.identity());
    }

    @Override
    public Map<String, Double> measureBaseline(Set<String> wanted) throws Exception {
        return measureGrading(BASELINE_SUBMISSIONS_PER_JOB * Jobs.forThisMachine(), NewClusterRunner::new);
    }

    private Map<String, Double> measureGrading(int submissions, UnaryOperator<Runner> runner) throws Exception {
        GradedClass graded = GradedClass.of(
                GradedClass.tasks(content, lesson, submissions, () -> ++seed),
                Jobs.byDefault(submissions),
                app,
                content,
                runner);
        return Map.of(figure.name(), figure.unit().of(graded.took().toNanos()) / submissions);
    }

    /** The baseline's runner, which starts a new cluster for each submission. */
    private record NewClusterRunner(Runner runner) implements Runner {
        @Override
        public RunResult run(GradingTask task, Runner.Servers servers) throws InterruptedException {
            return runner.run(task, Runner.Servers.NEW);
        }

        @Override
        public void close() {
            runner.close();
        }
    }
}
