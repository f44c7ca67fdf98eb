package quorumbook.repl.grading.gradebook;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import quorumbook.repl.grading.result.AttemptResult;

/** Determines which exercises a class has been assigned, since grading without {@code --exercise} has results for the whole course. */
public final class AssignedExercises {
    private AssignedExercises() {}

    /**
     * The exercises of these results that are in {@code namedExercises} or that any learner has handed in. If no exercise qualifies, returns the
     * exercises of all results.
     *
     * @param namedExercises the exercises on the command line or in the rubric
     */
    public static Set<String> among(List<AttemptResult> results, Collection<String> namedExercises) {
        // An unreadable archive gives all of a learner's exercises the same error, so a repeated error does not count
        // as a hand-in.
        Map<List<String>, Long> countByLearnerAndError = results.stream()
                .collect(Collectors.groupingBy(AssignedExercises::learnerAndError, Collectors.counting()));
        Set<String> assigned = exercises(results.stream()
                .filter(result -> namedExercises.contains(result.exercise())
                        || !result.submitted().isEmpty()
                        || !result.nothingHandedIn()
                                && countByLearnerAndError.getOrDefault(learnerAndError(result), 0L) == 1)
                .toList());
        return assigned.isEmpty() ? exercises(results) : assigned;
    }

    private static List<String> learnerAndError(AttemptResult result) {
        return List.of(result.learner(), result.trouble().orElse(result.exercise()));
    }

    private static Set<String> exercises(List<AttemptResult> results) {
        return results.stream().map(AttemptResult::exercise).collect(Collectors.toCollection(TreeSet::new));
    }
}
