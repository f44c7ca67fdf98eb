package quorumbook.repl.grading.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class StageTimesTest {
    @Test
    void addsUpStageByStageAndLeavesOutWhatTookNone() {
        StageTimes one = StageTimes.empty()
                .plus(Stage.SUBMISSION, Duration.ofMillis(400))
                .plus(Stage.JVM, Duration.ZERO);
        StageTimes other = StageTimes.empty()
                .plus(Stage.SERVERS, Duration.ofMillis(1200))
                .plus(Stage.SUBMISSION, Duration.ofMillis(100));

        assertThat(one.plus(other)).hasToString("starting servers 1.2 s, the submission 0.5 s");
    }

    @Test
    void movesAPartFromOneStageToAnother() {
        StageTimer timer = new StageTimer();
        timer.endStage(Stage.SUBMISSION);
        Duration before = timer.stageTimes().times().get(Stage.SUBMISSION);

        timer.move(before, Stage.SUBMISSION, Stage.JVM);

        assertThat(timer.stageTimes().times()).containsOnlyKeys(Stage.JVM);
        assertThat(timer.stageTimes().times()).containsEntry(Stage.JVM, before);
    }
}
