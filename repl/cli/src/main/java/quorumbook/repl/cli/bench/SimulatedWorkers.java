package quorumbook.repl.cli.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Folders;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.grading.queue.CommandConfig;
import quorumbook.repl.grading.queue.GraderVersion;
import quorumbook.repl.grading.queue.Job;
import quorumbook.repl.grading.queue.QueueConnection;
import quorumbook.repl.grading.queue.RunTopics;
import quorumbook.repl.grading.queue.coordinator.Coordinator;
import quorumbook.repl.grading.queue.coordinator.CoordinatorListener;
import quorumbook.repl.grading.queue.coordinator.PendingJobs;
import quorumbook.repl.grading.queue.coordinator.WorkerTable;
import quorumbook.repl.grading.queue.embedded.EmbeddedBroker;
import quorumbook.repl.grading.queue.worker.QueueWorker;
import quorumbook.repl.grading.queue.worker.WorkerListener;
import quorumbook.repl.grading.queue.worker.WorkerSetup;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Engine;
import quorumbook.repl.grading.run.GradingProgress;
import quorumbook.repl.grading.run.GradingTask;
import quorumbook.repl.grading.run.Limits;
import quorumbook.repl.grading.run.ReceiptResultStore;
import quorumbook.repl.grading.run.Results;
import quorumbook.repl.grading.run.RunEvidence;
import quorumbook.repl.grading.run.RunResult;
import quorumbook.repl.grading.run.Runner;
import quorumbook.repl.grading.store.Store;

/**
 * Grades a class through a real Kafka queue, with workers whose runners only sleep instead of running a submission.
 *
 * @param sample the result that every runner returns
 */
record SimulatedWorkers(EmbeddedBroker broker, CourseContent content, LessonId exercise, RunEvidence sample) {
    /** Returns the nanoseconds from the start of the first job to the last receipt. */
    long measureNanos(int workers, int jobs, Duration jobDuration)
            throws IOException, InterruptedException, ExecutionException {
        Stopwatch stopwatch = new Stopwatch();
        GraderVersion version = GraderVersion.of("bench", content);
        Results results = new Results(
                content, new Engine("bench", "", "", "", "processes", Engine.NO_SANDBOX, ""), Clock.systemUTC());
        QueueConnection workerConnection = new QueueConnection(
                broker.address(), CommandConfig.read(broker.workerFile()).settings());
        List<QueueWorker> started = IntStream.range(0, workers)
                .mapToObj(number -> new QueueWorker(
                        workerConnection,
                        new WorkerSetup(
                                "worker-" + number,
                                1,
                                version,
                                content,
                                results,
                                limit -> new SleepingRunner(jobDuration, sample, stopwatch)),
                        stopwatch))
                .toList();
        Path out = Files.createTempDirectory("quorumbook-bench");
        try (Store store = Store.open(out)) {
            ReceiptResultStore resultStore = new ReceiptResultStore(
                    store, content, Engine.NO_SANDBOX, Limits.defaults().totalTime());
            PendingJobs pending = new PendingJobs(
                    GradedClass.tasks(content, exercise, jobs, () -> 1),
                    resultStore,
                    results,
                    version,
                    Clock.systemUTC());
            Coordinator coordinator =
                    new Coordinator(broker.connection(), pending, version, RunTopics.folderId("bench", out), stopwatch);
            grade(coordinator, started);
            if (pending.results().stream()
                            .filter(result -> result.trouble().isEmpty())
                            .count()
                    != jobs) {
                throw new IOException("not all jobs were judged");
            }
            return stopwatch.lastReceiptNanos - stopwatch.firstJobNanos.get();
        } finally {
            Folders.delete(out);
        }
    }

    private static void grade(Coordinator coordinator, List<QueueWorker> workers)
            throws IOException, InterruptedException, ExecutionException {
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<Void>> running = workers.stream()
                .map(worker -> threads.<Void>submit(() -> {
                    try {
                        worker.run();
                    } finally {
                        // A worker returns early only if it has failed, and then the coordinator must not wait for that
                        // worker.
                        coordinator.stop();
                    }
                    return null;
                }))
                .toList();
        try {
            coordinator.run();
        } finally {
            workers.forEach(QueueWorker::stop);
            threads.shutdown();
        }
        for (Future<Void> worker : running) {
            worker.get();
        }
    }

    private record SleepingRunner(Duration time, RunEvidence sample, Stopwatch stopwatch) implements Runner {
        @Override
        public RunResult run(GradingTask task, Runner.Servers servers) throws InterruptedException {
            stopwatch.firstJobNanos.compareAndSet(0, System.nanoTime());
            Eventually.look(time, time, () -> false, Boolean::booleanValue);
            return new RunResult.Judged(sample);
        }

        @Override
        public void close() {}
    }

    private static final class Stopwatch implements CoordinatorListener, WorkerListener {
        private final AtomicLong firstJobNanos = new AtomicLong();
        private long lastReceiptNanos;

        @Override
        public void recorded(AttemptResult result) {
            lastReceiptNanos = System.nanoTime();
        }

        @Override
        public void progress(GradingProgress progress, List<WorkerTable.Row> workers) {}

        @Override
        public void joined(long jobs) {}

        @Override
        public void judged(Job job, AttemptResult result) {}

        @Override
        public void info(String sentence) {}

        @Override
        public void warn(String sentence) {}
    }
}
