package quorumbook.repl.cli.bench;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import quorumbook.labs.Lab;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.ClusterSpec.Initially;
import quorumbook.labs.cluster.Progress;
import quorumbook.labs.reset.Reset;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.grading.run.GradingTask;
import quorumbook.repl.grading.run.Jobs;
import quorumbook.repl.grading.run.RunResult;
import quorumbook.repl.grading.run.Runner;
import quorumbook.repl.grading.run.Stage;
import quorumbook.repl.grading.run.StageTimes;
import quorumbook.repl.runtime.AppContext;

/**
 * Measures a grader's mean wait for servers, in an exercise whose submissions leave their servers unusable. Each parallel job starts two
 * clusters when grading begins, whatever the class's size, so the job's first two submissions are not counted.
 */
final class GraderWaitBenchmark implements SpeedBenchmark {
    private static final int UNCOUNTED_SUBMISSIONS = 2;
    private static final int SUBMISSIONS_PER_JOB = 8;
    /** The number of parallel jobs is chosen as for a class of this size, but only {@link #SUBMISSIONS_PER_JOB} per job are graded. */
    private static final int CLASS_SIZE = 300;

    private final AppContext app;
    private final CourseContent content;
    private final LessonId lesson;
    private final Figure figure;

    private long seed;

    GraderWaitBenchmark(AppContext app, CourseContent content, Lab lab) {
        this.app = app;
        this.content = content;
        this.lesson = LessonId.of(lab.id().toString());
        this.figure = new Figure("wait-" + lesson.name(), "a grader's wait for servers", Unit.SECONDS);
    }

    /** Whether a cluster of this kind cannot be reset after a submission, and the next submission needs running servers. */
    static boolean needsNewServersEachTime(ClusterSpec cluster) {
        return Reset.blocker(cluster).isPresent() && cluster.initially() == Initially.RUNNING;
    }

    @Override
    public List<Figure> figures() {
        return List.of(figure);
    }

    @Override
    public Optional<String> skipReason() {
        return GradedClass.skipReason(content, lesson);
    }

    @Override
    public void prepare(Set<String> wanted, Progress progress) {
        SpeedBenchmark.warm(app.chosenRuntime().backend(), app.run(), progress);
    }

    @Override
    public Map<String, Double> measureQuorumbook(Set<String> wanted) throws Exception {
        return Map.of(figure.name(), meanWait(Jobs.byDefault(CLASS_SIZE)));
    }

    /** The mean wait in seconds. The exercise's own work is not included. */
    private double meanWait(Jobs jobs) throws Exception {
        Queue<StageTimes> countedTimes = new ConcurrentLinkedQueue<>();
        List<GradingTask> tasks = GradedClass.tasks(content, lesson, SUBMISSIONS_PER_JOB * jobs.count(), () -> ++seed);
        GradedClass.of(tasks, jobs, app, content, delegate -> new TimingRunner(delegate, countedTimes));
        StageTimes sum = countedTimes.stream().reduce(StageTimes.empty(), StageTimes::plus);
        return Unit.SECONDS.of(sum.on(Stage.SERVERS).plus(sum.on(Stage.RESET)).toNanos()) / countedTimes.size();
    }

    /** A runner that records the stage times of one job's submissions, except for the first two. */
    private static final class TimingRunner implements Runner {
        private final Runner delegate;
        private final Queue<StageTimes> countedTimes;
        private int judgedCount;

        TimingRunner(Runner delegate, Queue<StageTimes> countedTimes) {
            this.delegate = delegate;
            this.countedTimes = countedTimes;
        }

        @Override
        public RunResult run(GradingTask task, Runner.Servers servers) throws InterruptedException {
            RunResult result = delegate.run(task, servers);
            if (servers == Runner.Servers.REUSED
                    && result instanceof RunResult.Judged run
                    && ++judgedCount > UNCOUNTED_SUBMISSIONS) {
                countedTimes.add(run.runEvidence().stageTimes());
            }
            return result;
        }

        @Override
        public void close() {
            delegate.close();
        }
    }
}
