package quorumbook.repl.cli.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.Folders;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Engine;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.run.GradedRun;
import quorumbook.repl.grading.run.Grading;
import quorumbook.repl.grading.run.GradingTask;
import quorumbook.repl.grading.run.Jobs;
import quorumbook.repl.grading.run.Limits;
import quorumbook.repl.grading.run.ReceiptResultStore;
import quorumbook.repl.grading.run.Results;
import quorumbook.repl.grading.run.Runner;
import quorumbook.repl.grading.run.StageTimes;
import quorumbook.repl.grading.run.SubmissionRunner;
import quorumbook.repl.grading.run.WorkList;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.runtime.AppContext;

/**
 * The result of grading a class that hands in model answers. It is graded as {@code ./quorumbook grade --trust} does: in parallel,
 * including the start and stop of all servers, and with each receipt written to disk.
 *
 * @param took the wall-clock time
 * @param stageTimes the time of each stage, summed over all parallel jobs
 */
record GradedClass(Duration took, List<AttemptResult> results, StageTimes stageTimes) {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /**
     * Grades the tasks, and measures the time.
     *
     * @param wrapRunner wraps each runner, so that a benchmark can change or observe it
     * @throws ClusterException if a task did not pass at its first try
     */
    static GradedClass of(
            List<GradingTask> tasks, Jobs jobs, AppContext app, CourseContent content, UnaryOperator<Runner> wrapRunner)
            throws IOException, InterruptedException {
        Path out = Files.createTempDirectory("quorumbook-bench");
        try (Store store = Store.open(out)) {
            String java = Runtime.version().toString();
            Engine engine = new Engine(
                    "bench", "", "", "", app.chosenRuntime().backend().name(), "none", java);
            Queue<GradedRun> gradedRuns = new ConcurrentLinkedQueue<>();
            Grading grading = new Grading(
                    new RecordingResultStore(
                            new ReceiptResultStore(
                                    store,
                                    content,
                                    engine.sandbox(),
                                    Limits.defaults().totalTime()),
                            gradedRuns),
                    new Results(content, engine, Clock.systemUTC()),
                    () -> wrapRunner.apply(
                            SubmissionRunner.withoutSandbox(app, content).withSparesFor(jobs)),
                    TIMEOUT,
                    Grading.ProgressListener.NONE);
            long begun = System.nanoTime();
            List<AttemptResult> results = grading.grade(tasks, jobs.count(), WorkList.ClusterKinds.of(content, jobs));
            Duration took = Duration.ofNanos(System.nanoTime() - begun);
            requireAllPassed(gradedRuns, tasks.size());
            return new GradedClass(took, results, grading.stageTimes());
        } finally {
            Folders.delete(out);
        }
    }

    /** Creates the grading tasks of that many learners, who all hand in the model answer of one exercise. */
    static List<GradingTask> tasks(CourseContent content, LessonId lesson, int learners, LongSupplier seeds) {
        String answer = content.answer(lesson).orElseThrow();
        return IntStream.range(0, learners)
                .mapToObj(learner -> GradingTask.of("learner-" + learner, lesson, answer, seeds.getAsLong()))
                .toList();
    }

    /** Returns a reason to skip the benchmark if the exercise's model answer is not installed. */
    static Optional<String> skipReason(CourseContent content, LessonId lesson) {
        return content.answer(lesson).isPresent()
                ? Optional.empty()
                : Optional.of("needs an answer to submit, and no answers are installed beside the program");
    }

    /** The time from a ready cluster to the verdict, summed over all attempts. */
    Duration totalAttemptTime() {
        return results.stream().map(AttemptResult::took).reduce(Duration.ZERO, Duration::plus);
    }

    private static void requireAllPassed(Queue<GradedRun> gradedRuns, int taskCount) {
        for (GradedRun graded : gradedRuns) {
            AttemptResult result = graded.result();
            if (result.verdict() != Outcome.PASS || result.again()) {
                throw new ClusterException("our answer to " + result.exercise() + " came to " + result.verdict()
                        + graded.record()
                                .discarded()
                                .map(first -> " at the second try; at the first, " + whyNotPassed(first.result()))
                                .orElseGet(() -> ": " + whyNotPassed(result)));
            }
        }
        if (gradedRuns.size() != taskCount) {
            throw new ClusterException("only " + gradedRuns.size() + " of " + taskCount + " were graded");
        }
    }

    /** Explains why the result is not a pass. */
    private static String whyNotPassed(AttemptResult result) {
        return result.trouble()
                .or(() -> result.checks().stream()
                        .filter(check -> check.verdict() != Outcome.PASS)
                        .findFirst()
                        .map(check -> check.id() + " was " + check.verdict() + ", " + check.why() + check.actual()))
                .orElse("not every check was judged");
    }

    /** A result store that delegates to another store, and also collects every graded run. */
    private record RecordingResultStore(Grading.ResultStore delegate, Queue<GradedRun> gradedRuns)
            implements Grading.ResultStore {
        @Override
        public Optional<AttemptResult> finished(GradingTask task) {
            return delegate.finished(task);
        }

        @Override
        public void store(GradingTask task, GradedRun graded) throws IOException {
            delegate.store(task, graded);
            gradedRuns.add(graded);
        }
    }
}
