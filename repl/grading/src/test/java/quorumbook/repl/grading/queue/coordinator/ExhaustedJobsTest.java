package quorumbook.repl.grading.queue.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import quorumbook.repl.grading.queue.Job;
import quorumbook.repl.grading.queue.QueueAdmin;
import quorumbook.repl.grading.queue.Samples;

class ExhaustedJobsTest {
    private static final Job ANA = Samples.job(Samples.paper("ana", "right"));
    private static final Job BEN = Samples.job(Samples.paper("ben", "right"));

    private final ExhaustedJobs exhaustedJobs = new ExhaustedJobs(Map.of(ANA.id(), 4L, BEN.id(), 5L));

    @Test
    void nothingIsExhaustedBeforeAWorkerHasAcknowledgedAJob() {
        assertThat(exhaustedJobs.candidates(List.of(ANA, BEN), Optional.empty(), Set.of()))
                .isEmpty();
    }

    @Test
    void aJobBelowTheGroupsStartOffsetIsFinished() {
        assertThat(candidates(4, 2)).isEmpty();
        assertThat(candidates(5, 1)).containsExactly(ANA);
    }

    @Test
    void anEmptyBacklogCountsWhenItIsReadTwiceInARow() {
        assertThat(candidates(0, 0)).isEmpty();
        assertThat(candidates(0, 1)).isEmpty();
        assertThat(candidates(0, 0)).isEmpty();
        assertThat(candidates(0, 0)).containsExactly(ANA, BEN);
        assertThat(candidates(0, 0, BEN.id())).containsExactly(ANA);
    }

    private List<Job> candidates(long finishedBelow, long unfinished, String... held) {
        return exhaustedJobs.candidates(
                List.of(ANA, BEN), Optional.of(new QueueAdmin.Backlog(finishedBelow, unfinished)), Set.of(held));
    }
}
