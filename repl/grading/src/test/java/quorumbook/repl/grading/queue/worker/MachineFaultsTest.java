package quorumbook.repl.grading.queue.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.repl.grading.queue.QueueException;
import quorumbook.repl.grading.queue.Samples;
import quorumbook.repl.grading.run.GradingTask;

class MachineFaultsTest {
    private final MachineFaults faults = new MachineFaults();

    @ParameterizedTest
    @ValueSource(strings = {"right", "wrong", "unclear"})
    void aVerdictIsNeverGivenBack(String text) throws InterruptedException {
        assertThat(releases("ana", text, 1)).isFalse();
    }

    @Test
    void aJobThatFailsEverywhereIsReportedInTheEndAndStopsNoWorker() throws InterruptedException {
        assertThat(releases("ana", "no servers", 1)).isTrue();
        assertThat(releases("ana", "no servers", 2)).isTrue();
        assertThat(releases("ana", "no servers", 3)).isFalse();
    }

    @Test
    void threeDifferentJobsInARowStopTheWorker() throws InterruptedException {
        releases("ana", "no servers", 1);
        releases("ben", "right", 1);
        releases("cy", "no servers", 1);
        releases("dora", "no servers", 1);

        assertThatThrownBy(() -> releases("emil", "no servers", 1))
                .isInstanceOf(QueueException.class)
                .hasMessageContaining("No server starts.");
    }

    private boolean releases(String learner, String text, int deliveries) throws InterruptedException {
        GradingTask task = Samples.paper(learner, text);
        return faults.shouldRelease(Samples.job(task), Samples.judge(task), deliveries);
    }
}
