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
     * The exercises of these results that are in {@code named} or that any learner has handed in. If no exercise qualifies, returns the
     * exercises of all results.
     *
     * @param named the exercises on the command line or in the rubric
     */
    public static Set<String> among(List<AttemptResult> results, Collection<String> named) {
        // An unreadable archive gives all of a learner's exercises the same error, so a repeated error does not count
        // as a hand-in.
        Map<List<String>, Long> sameTrouble =
                results.stream().collect(Collectors.groupingBy(AssignedExercises::trouble, Collectors.counting()));
        Set<String> assigned = exercises(results.stream()
                .filter(result -> named.contains(result.exercise())
                        || !result.submitted().isEmpty()
                        || !result.nothingHandedIn() && sameTrouble.getOrDefault(trouble(result), 0L) == 1)
                .toList());
        return assigned.isEmpty() ? exercises(results) : assigned;
    }

    private static List<String> trouble(AttemptResult result) {
        return List.of(result.learner(), result.trouble().orElse(result.exercise()));
    }

    private static Set<String> exercises(List<AttemptResult> results) {
        return results.stream().map(AttemptResult::exercise).collect(Collectors.toCollection(TreeSet::new));
    }
}
