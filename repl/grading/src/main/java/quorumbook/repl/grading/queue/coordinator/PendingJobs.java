package quorumbook.repl.grading.queue.coordinator;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.lessons.LessonId;
import quorumbook.repl.grading.queue.GraderVersion;
import quorumbook.repl.grading.queue.Job;
import quorumbook.repl.grading.queue.JobResult;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.run.GradingProgress;
import quorumbook.repl.grading.run.GradingTask;
import quorumbook.repl.grading.run.ReceiptResultStore;
import quorumbook.repl.grading.run.Results;
import quorumbook.repl.grading.run.StageTimes;
import quorumbook.repl.grading.store.RunRecord;

/** The jobs that have no receipt yet. The first result of a job is recorded, and later ones are dropped. Not thread-safe. */
public final class PendingJobs {
    private static final String EXHAUSTED_MESSAGE =
            "No worker returned a result, and the queue delivers the job no more. Its workers were ended or lost their connection while they judged it. The next run of grade tries again.";

    private final ReceiptResultStore resultStore;
    private final Results results;
    private final InstantSource clock;
    private final Map<String, Job> pending = new LinkedHashMap<>();
    private final List<AttemptResult> finished = new ArrayList<>();
    private final int finishedEarlierCount;
    private StageTimes times = StageTimes.empty();

    /** @param results creates the results for jobs that the coordinator gives up */
    public PendingJobs(
            List<GradingTask> tasks,
            ReceiptResultStore resultStore,
            Results results,
            GraderVersion version,
            InstantSource clock) {
        this.resultStore = resultStore;
        this.results = results;
        this.clock = clock;
        // Sort by cluster spec, so that a worker can reuse its servers from one job to the next.
        Map<LessonId, String> clusterSpecs = new HashMap<>();
        Comparator<GradingTask> order = Comparator.comparing((GradingTask task) -> clusterSpecs.computeIfAbsent(
                        task.exercise(),
                        id -> resultStore
                                .content()
                                .lab(id)
                                .orElseThrow()
                                .cluster()
                                .toString()))
                .thenComparing(task -> task.exercise().toString())
                .thenComparing(GradingTask::learner);
        for (GradingTask task : tasks.stream().sorted(order).toList()) {
            resultStore.finishedInAnySandbox(task).ifPresentOrElse(finished::add, () -> {
                Job job = Job.of(task, resultStore.timeLimit(), version);
                pending.put(job.id(), job);
            });
        }
        finishedEarlierCount = finished.size();
    }

    public boolean isEmpty() {
        return pending.isEmpty();
    }

    /** In the order in which they are to be judged. */
    List<Job> jobs() {
        return List.copyOf(pending.values());
    }

    Optional<Job> job(String id) {
        return Optional.ofNullable(pending.get(id));
    }

    /**
     * Writes the receipt and returns the stored result; empty if the job is not pending.
     *
     * @throws IllegalArgumentException if the result is not about the job that it names
     */
    Optional<AttemptResult> record(JobResult result) throws IOException {
        Job job = pending.get(result.job());
        if (job == null) {
            return Optional.empty();
        }
        GradingTask task = job.task();
        AttemptResult claimed = result.record().result();
        if (!claimed.learner().equals(job.learner())
                || !claimed.exercise().equals(job.exercise())
                || claimed.seed() != job.seed()
                || !claimed.submitted().equals(task.sha256())) {
            throw new IllegalArgumentException("it is not about the submission of " + job.label());
        }
        // Use the coordinator's clock. The newest receipt counts when a run is resumed, so all receipts must have times
        // from one clock.
        AttemptResult storedResult = store(job, result.record().withGradedAt(clock.instant()));
        times = times.plus(result.spent());
        return Optional.of(storedResult);
    }

    /** Records an unknown verdict for the job, which does not count against the learner. */
    AttemptResult giveUp(Job job) throws IOException {
        return store(
                job, RunRecord.withoutEvidence(results.infrastructureFailure(job.task(), EXHAUSTED_MESSAGE, false)));
    }

    private AttemptResult store(Job job, RunRecord record) throws IOException {
        resultStore.storeRecord(job.task(), record);
        pending.remove(job.id());
        finished.add(record.result());
        return record.result();
    }

    GradingProgress progress(Duration elapsed) {
        return new GradingProgress(
                finished.size() + pending.size(),
                finishedEarlierCount,
                finished.size() - finishedEarlierCount,
                List.of(),
                elapsed);
    }

    /** The results of all finished jobs, including those of earlier runs. */
    public List<AttemptResult> results() {
        return List.copyOf(finished);
    }

    /** The time for each stage of grading, added up over all workers. */
    public StageTimes stageTimes() {
        return times;
    }
}
