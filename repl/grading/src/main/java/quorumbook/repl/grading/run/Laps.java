package quorumbook.repl.grading.run;

import java.time.Duration;

/** Measures the time of an attempt's consecutive stages. Not thread-safe. */
final class Laps {
    private Spent spent = Spent.nothing();
    private long begun = System.nanoTime();

    /** Adds the time since the previous call, or since the timer was created, to the stage. */
    void lap(Stage stage) {
        long now = System.nanoTime();
        spent = spent.and(stage, Duration.ofNanos(now - begun));
        begun = now;
    }

    /** Moves a part of the measured time from one stage to another. */
    void move(Duration part, Stage from, Stage to) {
        spent = spent.and(from, part.negated()).and(to, part);
    }

    Spent spent() {
        return spent;
    }
}
