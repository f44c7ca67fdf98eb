package quorumbook.repl.grading.run;

import java.time.Duration;
import java.util.concurrent.Callable;
import quorumbook.labs.await.Eventually;
import quorumbook.lessons.LessonId;

/**
 * Begins a second try when servers can be had again. A Docker engine that is updated at night is away for half a minute, in
 * which one submission after the other would be given up.
 */
public final class AfterAnOutage implements Examining {
    private static final Duration LONGEST = Duration.ofMinutes(3);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    private final Examining examiner;
    private final Callable<Boolean> isOver;

    /** @param isOver whether servers can be had now */
    public AfterAnOutage(Examining examiner, Callable<Boolean> isOver) {
        this.examiner = examiner;
        this.isOver = isOver;
    }

    @Override
    public Examined examine(LessonId exercise, String submission, long seed) throws InterruptedException {
        return examiner.examine(exercise, submission, seed);
    }

    /** If it is not over in time, whoever begins says best what is wrong. */
    @Override
    public Examined examineAfresh(LessonId exercise, String submission, long seed) throws InterruptedException {
        Eventually.look(LONGEST, BETWEEN_LOOKS, isOver, Boolean::booleanValue);
        return examiner.examineAfresh(exercise, submission, seed);
    }

    @Override
    public void close() {
        examiner.close();
    }
}
