package quorumbook.repl.grading.run;

import java.time.Duration;

/** Measures the time of an attempt's consecutive stages. Not thread-safe. */
final class StageTimer {
    private StageTimes times = StageTimes.empty();
    private long stageStartNanos = System.nanoTime();

    /** Adds the time since the previous call, or since the timer was created, to the stage. */
    void endStage(Stage stage) {
        long now = System.nanoTime();
        times = times.plus(stage, Duration.ofNanos(now - stageStartNanos));
        stageStartNanos = now;
    }

    /** Moves a part of the measured time from one stage to another. */
    void move(Duration part, Stage from, Stage to) {
        times = times.plus(from, part.negated()).plus(to, part);
    }

    StageTimes stageTimes() {
        return times;
    }
}
