package quorumbook.repl.grading.queue.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.lessons.LessonId;
import quorumbook.repl.grading.queue.Events;
import quorumbook.repl.grading.queue.Job;
import quorumbook.repl.grading.queue.JobResult;
import quorumbook.repl.grading.queue.Samples;
import quorumbook.repl.grading.queue.WorkerStatus;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.run.GradingTask;
import quorumbook.repl.grading.run.ReceiptResultStore;
import quorumbook.repl.grading.store.Store;

class PendingJobsTest {
    private static final GradingTask ANA = Samples.paper("ana", "right");
    private static final GradingTask BEN = Samples.paper("ben", "no servers");

    @TempDir
    private Path out;

    private Instant now = Instant.parse("2030-01-01T00:00:00Z");

    @Test
    void theFirstResultOfAJobIsRecordedAndTheSecondIsNot() throws Exception {
        try (Store store = Store.open(out)) {
            PendingJobs pending = pending(store, ANA);
            JobResult first = Samples.result(ANA, "pc-1");

            assertThat(pending.record(first)).isPresent();
            assertThat(pending.record(Samples.result(ANA, "pc-2"))).isEmpty();
            assertThat(store.all()).containsExactly(first.record().result().withGradedAt(now));
        }
    }

    @Test
    void anUnknownResultIsAJobOfTheNextRunAlthoughAnEarlierTopicStillHasIt() throws Exception {
        GradingTask task = Samples.paper("ana", "unclear");
        JobResult unknown = Samples.result(task, "pc-1");
        Events events = new Events();
        try (Store store = Store.open(out)) {
            assertThat(pending(store, task).record(unknown)).isPresent();

            PendingJobs next = pending(store, task);
            new Inbox(next, new WorkerTable(events, () -> now), events, false).result(unknown);

            assertThat(next.jobs()).containsExactly(Samples.job(task));
        }
    }

    @Test
    void aResultAboutAnotherSubmissionIsRefused() throws Exception {
        JobResult other = Samples.result(Samples.paper("ana", "wrong"), "pc-1");
        try (Store store = Store.open(out)) {
            PendingJobs pending = pending(store, ANA);

            assertThatThrownBy(() ->
                            pending.record(new JobResult(Samples.job(ANA).id(), "pc-1", other.record(), other.spent())))
                    .hasMessageContaining("ana tree");
            assertThat(store.all()).isEmpty();
            assertThat(pending.isEmpty()).isFalse();
        }
    }

    @Test
    void aJobThatIsGivenUpIsUnknownAndTheNextRunJudgesIt() throws Exception {
        JobResult late = Samples.result(ANA, "pc-1");
        try (Store store = Store.open(out)) {
            PendingJobs pending = pending(store, ANA);
            AttemptResult result = pending.giveUp(Samples.job(ANA));

            assertThat(result.verdict()).isEqualTo(Outcome.UNKNOWN);
            assertThat(result.blame()).isEqualTo(AttemptResult.Blame.INFRASTRUCTURE);
            assertThat(pending.record(late)).isEmpty();

            // The worker's clock is behind that of the receipt above.
            now = result.gradedAt().plusSeconds(1);
            assertThat(pending(store, ANA).record(late)).isPresent();
            assertThat(pending(store, ANA).isEmpty()).isTrue();
        }
    }

    @Test
    void theTopicOfAnEarlierStartGivesItsVerdictsButNotItsFaults() throws Exception {
        Events events = new Events();
        try (Store store = Store.open(out)) {
            PendingJobs pending = pending(store, ANA, BEN);
            WorkerTable workers = new WorkerTable(events, () -> now);
            Inbox earlier = new Inbox(pending, workers, events, false);
            earlier.status(new WorkerStatus("pc-1", 1, List.of(), Optional.empty()));
            earlier.result(Samples.result(ANA, "pc-1"));
            earlier.result(Samples.result(BEN, "pc-1"));

            assertThat(pending.jobs()).containsExactly(Samples.job(BEN));
            assertThat(workers.rows(Optional::of)).containsExactly(new WorkerTable.Row("pc-1", false, 1, 1, List.of()));
        }
    }

    @Test
    void jobsAreOrderedSoThatWorkersKeepTheirServers() throws IOException {
        try (Store store = Store.open(out)) {
            LessonId acks = LessonId.of("kafka/acks");
            List<Job> jobs = pending(
                            store, ANA, GradingTask.of("ana", acks, "", 1), BEN, GradingTask.of("ben", acks, "", 1))
                    .jobs();

            assertThat(jobs)
                    .extracting(Job::label)
                    .containsSequence("ana tree", "ben tree")
                    .containsSequence("ana acks", "ben acks");
        }
    }

    /** The coordinator has no --trust, and the workers of {@link Samples} have. */
    private PendingJobs pending(Store store, GradingTask... papers) {
        return new PendingJobs(
                List.of(papers),
                new ReceiptResultStore(store, Samples.BOOK, "container", Samples.LIMIT),
                Samples.results("container"),
                Samples.VERSION,
                () -> now);
    }
}
