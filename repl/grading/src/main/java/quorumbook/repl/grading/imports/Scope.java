package quorumbook.repl.grading.imports;

import java.util.List;
import java.util.stream.Stream;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.grading.term.Term;

/**
 * The exercises that the teacher has named for an import.
 *
 * @param assignments the assignments' names, if the exercises were whole assignments. The import then follows changes to those assignments
 *     in the {@link Term}, the teacher's list of assignments.
 * @param exercises empty if the teacher named no exercise
 * @param earlier the exercises that only earlier commands have named for the same download; used only without a {@link Term}
 */
public record Scope(List<String> assignments, List<String> exercises, List<String> earlier) {
    public static Scope of(List<String> exercises, Term term) {
        List<Assignment> affectedAssignments = term.findByExercise(exercises);
        boolean coversWholeAssignments =
                affectedAssignments.stream().allMatch(each -> exercises.containsAll(each.exercises()));
        return new Scope(
                coversWholeAssignments
                        ? affectedAssignments.stream().map(Assignment::name).toList()
                        : List.of(),
                exercises.stream().distinct().sorted().toList(),
                List.of());
    }

    /** The named exercises, sorted. If an assignment was renamed, these are the exercises that it had at the time of the import. */
    public List<String> exercisesIn(Term term) {
        List<Assignment> namedAssignments = term.assignments().stream()
                .filter(each -> assignments.contains(each.name()))
                .toList();
        if (namedAssignments.isEmpty() || namedAssignments.size() < assignments.size()) {
            return exercises;
        }
        return Stream.concat(
                        namedAssignments.stream().flatMap(each -> each.exercises().stream()),
                        exercises.stream().filter(id -> term.findByExercise(id).isEmpty()))
                .sorted()
                .toList();
    }

    /**
     * Merges this scope with the download's previous scope. A new assignment replaces the old assignment, but single exercises accumulate.
     *
     * @param before the exercises that the download was graded for until now
     */
    Scope mergedWithPrevious(List<String> before, Term term) {
        // The marking page adds its run's downloads again after each edit of the term, which may have moved exercises.
        List<String> named = exercisesIn(term);
        List<String> others = before.stream().filter(id -> !named.contains(id)).toList();
        if (term.equals(Term.NONE)) {
            return exercises.isEmpty() ? this : new Scope(assignments, exercises, others);
        }
        List<Assignment> namedAssignments = term.findByExercise(named);
        Stream<String> keptExercises = others.stream()
                .filter(id ->
                        namedAssignments.isEmpty() || namedAssignments.containsAll(term.findByExercise(List.of(id))));
        return of(Stream.concat(named.stream(), keptExercises).toList(), term);
    }
}
