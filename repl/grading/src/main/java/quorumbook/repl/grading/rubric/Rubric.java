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
 * The points that a course gives for each exercise and check. This is the formula for an exercise of P points (10 by default):
 * <ol>
 * <li>Each declared check has a number of shares: the number stored in its result, or else 1, and 0 for a safety check. If the rubric lists
 * checks of the exercise, these have the rubric's shares, and the others have 1. A check is worth P × its shares ÷ all shares, rounded to
 * two decimals so that the checks add up to P. If the shares add up to P, they equal the points.
 * <li>A passed check earns its full points. Any other check earns the partial share that is stored in its result, or nothing.
 * <li>A failed safety check caps the exercise at P × its {@code cap} (0 by default). The points of the checks are then reduced in
 * proportion.
 * <li>Points are <em>open</em> if they could not be judged, through no fault of the learner, or wait for an answer of the teacher. Open
 * points are not earned, but they are never shown as a zero.
 * </ol>
 *
 * <p>A safety check is one that the exercise declares as such, because it passes before anything is done, or that the rubric marks with
 * {@code safety: true}. {@code safety: false} makes it an ordinary check. Safety checks have no shares by default, so an untouched exercise
 * earns nothing.
 */
public final class Rubric {
    private final BigDecimal points;
    private final Map<String, ExerciseRubric> exercises;
    private final Set<String> listedExercises;
    private final Optional<Path> file;

    Rubric(BigDecimal points, Map<String, ExerciseRubric> exercises) {
        this(points, exercises, Set.of(), Optional.empty());
    }

    Rubric(BigDecimal points, Map<String, ExerciseRubric> exercises, Set<String> listedExercises, Optional<Path> file) {
        this.file = file;
        this.listedExercises = Set.copyOf(listedExercises);
        this.points = points;
        this.exercises = Map.copyOf(exercises);
    }

    /** The default rubric: ten points for each exercise, divided among its ordinary checks. A failed safety check gives zero points. */
    public static Rubric defaults(Map<String, DeclaredChecks> exercises) {
        return new Rubric(ExerciseRubric.DEFAULT_POINTS, defaultsByExercise(ExerciseRubric.DEFAULT_POINTS, exercises));
    }

    static Map<String, ExerciseRubric> defaultsByExercise(BigDecimal points, Map<String, DeclaredChecks> exercises) {
        Map<String, ExerciseRubric> byExercise = new HashMap<>();
        exercises.forEach((id, declared) -> byExercise.put(id, ExerciseRubric.of(points, declared)));
        return byExercise;
    }

    /**
     * Reads a course's rubric.
     *
     * @param declaredChecks the checks of every exercise; any other name in the file is an error
     * @throws RubricException with file and line, if the rubric is invalid
     */
    public static Rubric read(Path file, Map<String, DeclaredChecks> declaredChecks) throws IOException {
        return RubricFile.read(file, declaredChecks);
    }

    /** The file that the rubric was read from; empty for the default rubric. */
    public Optional<Path> file() {
        return file;
    }

    /** The exercises that the rubric's file names. */
    public Set<String> listedExercises() {
        return listedExercises;
    }

    public Points score(AttemptResult result) {
        return scored(result).points();
    }

    /** The result with its points. The returned result includes the optional extended check only if that check affects the points. */
    public Scored scored(AttemptResult result) {
        ExerciseRubric exerciseRubric = forExercise(result.exercise());
        ExtendedResult adapted = ExtendedResult.of(result, exerciseRubric);
        return new Scored(adapted.result(), new Formula(exerciseRubric, adapted.result()).points(), adapted.note());
    }

    public boolean asksForExtended(String exercise) {
        return forExercise(exercise).extended().isPresent();
    }

    /** Whether the extended check must pass for full points. */
    public boolean countsExtended(String exercise) {
        return ExtendedResult.affectsPoints(forExercise(exercise));
    }

    public BigDecimal max(String exercise) {
        return forExercise(exercise).points();
    }

    ExerciseRubric forExercise(String exercise) {
        return exercises.getOrDefault(exercise, new ExerciseRubric(points, Map.of()));
    }
}
