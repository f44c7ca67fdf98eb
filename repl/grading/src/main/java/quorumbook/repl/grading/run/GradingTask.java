package quorumbook.repl.grading.run;

import java.nio.ByteBuffer;
import org.apache.commons.codec.digest.DigestUtils;
import quorumbook.lessons.LessonId;

/**
 * One learner's submission to one exercise that is to be graded.
 *
 * @param sha256 the hash of the text, in hexadecimal digits
 * @param seed the seed from which the attempt's given values are drawn
 * @param extended whether the extended check runs after a pass
 */
public record GradingTask(String learner, LessonId exercise, String text, String sha256, long seed, boolean extended) {
    /** Seeds have 48 bits, so that they lose no digit in JSON readers that parse numbers as floating-point values. */
    private static final long SEED_BOUND = 1L << 48;

    public GradingTask(String learner, LessonId exercise, String text, String sha256, long seed) {
        this(learner, exercise, text, sha256, seed, false);
    }

    public GradingTask withExtended(boolean requested) {
        return new GradingTask(learner, exercise, text, sha256, seed, requested);
    }

    public static GradingTask of(String learner, LessonId exercise, String text, long seed) {
        return new GradingTask(learner, exercise, text, DigestUtils.sha256Hex(text), seed);
    }

    /** Derives the seed of a learner's attempt from the run's seed. It does not depend on the machine, the other learners or the order. */
    public static long seed(long runSeed, String learner, String exercise) {
        byte[] hash = DigestUtils.sha256(runSeed + "\n" + learner + "\n" + exercise);
        return Math.floorMod(ByteBuffer.wrap(hash).getLong(), SEED_BOUND);
    }
}
