package quorumbook.repl.grading.rubric;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.repl.grading.result.AttemptResult;

/**
 * What a course gives for each exercise and check. The formula, for an exercise of P points (10 if nothing is said):
 *
 * <ol>
 *   <li>Each declared check has shares: those stored in its result, else 1, and none for safety. If the rubric names
 *       checks of the exercise, they have what it says, and the others 1. It is worth P × its shares ÷
 *       all shares, in hundredths, rounded so that the checks add up to P. Shares that add up to P are points.
 *   <li>A check that passed earns what it is worth; another earns the partial share that its result stores, or nothing.
 *   <li>A failed check of safety caps the exercise at P × its {@code cap} (0 if nothing is said); what the checks earned is
 *       then cut in proportion.
 *   <li>What was not judged, and not by the learner's doing, is open: it earned nothing, and is never said to be worth zero.
 * </ol>
 *
 * A check is about safety if its lab says so, since it holds before anything is done, or if the rubric says {@code safety:
 * true}; {@code safety: false} makes an ordinary check of it. So the untouched lab earns nothing.
 */
public final class Rubric {
    private final BigDecimal points;
    private final Map<String, Worth> exercises;
    private final Set<String> listed;
    private final Optional<Path> file;

    Rubric(BigDecimal points, Map<String, Worth> exercises) {
        this(points, exercises, Set.of(), Optional.empty());
    }

    Rubric(BigDecimal points, Map<String, Worth> exercises, Set<String> listed, Optional<Path> file) {
        this.file = file;
        this.listed = Set.copyOf(listed);
        this.points = points;
        this.exercises = Map.copyOf(exercises);
    }

    /** Ten points for every exercise, shared by its checks of progress; a broken check of safety leaves none. */
    public static Rubric plain(Map<String, Declared> exercises) {
        return new Rubric(Worth.DEFAULT, worths(Worth.DEFAULT, exercises));
    }

    static Map<String, Worth> worths(BigDecimal points, Map<String, Declared> exercises) {
        Map<String, Worth> worths = new HashMap<>();
        exercises.forEach((id, declared) -> worths.put(id, Worth.of(points, declared)));
        return worths;
    }

    /**
     * Reads a course's rubric.
     *
     * @param known the checks of each exercise there is: a name that is not among them is refused
     * @throws RubricException with file and line, if the rubric says something that cannot be meant
     */
    public static Rubric read(Path file, Map<String, Declared> known) throws IOException {
        return RubricFile.read(file, known);
    }

    /** Empty for the default points. */
    public Optional<Path> file() {
        return file;
    }

    /** The exercises that the rubric's file names. */
    public Set<String> listed() {
        return listed;
    }

    /** What the result is worth. */
    public Points score(AttemptResult result) {
        return scored(result).points();
    }

    /** The result with what it is worth. It has the extended check only if that can change the points. */
    public Scored scored(AttemptResult result) {
        Worth worth = worth(result.exercise());
        ExtendedResult fitted = ExtendedResult.of(result, worth);
        return new Scored(fitted.result(), new Formula(worth, fitted.result()).points(), fitted.note());
    }

    public boolean asksForExtended(String exercise) {
        return worth(exercise).extended().isPresent();
    }

    /** Whether full points need the extended check. */
    public boolean countsExtended(String exercise) {
        return ExtendedResult.counts(worth(exercise));
    }

    public BigDecimal max(String exercise) {
        return worth(exercise).points();
    }

    Worth worth(String exercise) {
        return exercises.getOrDefault(exercise, new Worth(points, Map.of()));
    }
}
