package quorumbook.repl.grading.queue.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import quorumbook.repl.grading.queue.Events;
import quorumbook.repl.grading.queue.WorkerStatus;

class WorkerTableTest {
    private final Events events = new Events();
    private Instant now = Instant.EPOCH;
    private final WorkerTable table = new WorkerTable(events, () -> now);

    @Test
    void theTimeWithoutWorkersDoesNotLowerTheRate() {
        pass(3600);
        table.update(new WorkerStatus("pc-1", 2, List.of(), Optional.empty()));
        pass(5);
        table.update(new WorkerStatus("pc-1", 0, List.of(), Optional.empty()));
        pass(3600);

        assertThat(table.timeWithWorkers()).hasSeconds(5);
        assertThat(events.said).containsExactly("Worker pc-1 joined, and judges 2 at a time.", "Worker pc-1 left.");
    }

    @Test
    void aSilentWorkerHoldsNoJobs() {
        table.update(new WorkerStatus("pc-1", 2, List.of("job"), Optional.empty()));
        pass(WorkerTable.STATUS_TIMEOUT.toSeconds());
        assertThat(table.heldJobIds()).containsExactly("job");

        pass(1);
        assertThat(table.heldJobIds()).isEmpty();
        assertThat(table.anyPresent()).isFalse();
        assertThat(events.hasSaid("pc-1 has been silent")).isTrue();
    }

    @Test
    void aNameCannotMoveTheCursor() {
        table.update(new WorkerStatus("pc\u001b[2J\n", 1, List.of(), Optional.empty()));

        assertThat(table.rows(Optional::of)).extracting(WorkerTable.Row::name).containsExactly("pc??2J?");
    }

    private void pass(long seconds) {
        now = now.plusSeconds(seconds);
        table.tick();
    }
}
