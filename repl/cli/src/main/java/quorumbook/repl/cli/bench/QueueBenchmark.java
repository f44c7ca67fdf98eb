package quorumbook.repl.cli.bench;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import quorumbook.labs.cluster.Progress;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.grading.queue.embedded.EmbeddedBroker;
import quorumbook.repl.grading.run.Jobs;
import quorumbook.repl.grading.run.RunEvidence;
import quorumbook.repl.grading.run.SubmissionRunner;
import quorumbook.repl.net.ListenOptions;
import quorumbook.repl.runtime.AppContext;

/** Measures the grading queue's overhead and scaling. Jobs only sleep, since one machine cannot judge 16 jobs at once at full speed. */
final class QueueBenchmark implements SpeedBenchmark {
    private static final Figure OVERHEAD = new Figure("queue-overhead", "the queue's time per job", Unit.MILLISECONDS);
    private static final Figure SPEED_UP = new Figure("queue-speed-up", "16 workers against 1, simulated", Unit.FACTOR);
    private static final LessonId EXERCISE = LessonId.of("zookeeper/tree");
    private static final int INSTANT_JOBS = 300;
    private static final int WORKERS = 16;
    private static final int JOBS_PER_WORKER = 20;
    private static final Duration JOB_DURATION = Duration.ofSeconds(1);

    private final AppContext app;
    private final CourseContent content;
    private @Nullable EmbeddedBroker broker;
    private @Nullable SimulatedWorkers workers;

    QueueBenchmark(AppContext app, CourseContent content) {
        this.app = app;
        this.content = content;
    }

    @Override
    public List<Figure> figures() {
        return List.of(OVERHEAD, SPEED_UP);
    }

    @Override
    public String legend() {
        return "Simulated: the workers are threads with their own Kafka clients, and a job only waits and returns a real result of %s. The broker is the embedded one, with TLS, and receipts are written. The time is from the start of the first job to the last receipt. Overhead: %d jobs that do not wait, on one worker. Speed-up: jobs per second, with %d jobs of %d s for each worker."
                .formatted(EXERCISE, INSTANT_JOBS, JOBS_PER_WORKER, JOB_DURATION.toSeconds());
    }

    @Override
    public Optional<String> skipReason() {
        return GradedClass.skipReason(content, EXERCISE);
    }

    @Override
    public void prepare(Set<String> wanted, Progress progress) throws IOException, InterruptedException {
        RunEvidence sample;
        try (SubmissionRunner runner =
                SubmissionRunner.withoutSandbox(app, content).withSparesFor(Jobs.requested(1, 1))) {
            sample = runner.runOnce(EXERCISE, content.answer(EXERCISE).orElseThrow(), 1);
        }
        EmbeddedBroker started = EmbeddedBroker.start(
                app, new ListenOptions(InetAddress.getByName("127.0.0.1"), Optional.of(0), Optional.empty()));
        broker = started;
        workers = new SimulatedWorkers(started, content, EXERCISE, sample);
    }

    @Override
    public Map<String, Double> measureQuorumbook(Set<String> wanted) throws Exception {
        SimulatedWorkers simulated = Objects.requireNonNull(workers);
        Map<String, Double> values = new HashMap<>();
        if (wanted.contains(OVERHEAD.name())) {
            values.put(
                    OVERHEAD.name(),
                    Unit.MILLISECONDS.of(simulated.measureNanos(1, INSTANT_JOBS, Duration.ZERO)) / INSTANT_JOBS);
        }
        if (wanted.contains(SPEED_UP.name())) {
            double singleWorkerNanos = simulated.measureNanos(1, JOBS_PER_WORKER, JOB_DURATION);
            values.put(
                    SPEED_UP.name(),
                    WORKERS
                            * singleWorkerNanos
                            / simulated.measureNanos(WORKERS, WORKERS * JOBS_PER_WORKER, JOB_DURATION));
        }
        return values;
    }

    @Override
    public void close() {
        if (broker != null) {
            broker.close();
        }
    }
}
