package quorumbook.repl.grading.rubric;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.Check;
import quorumbook.labs.ExtendedCheck;
import quorumbook.labs.LabChecks;

/**
 * The checks that an exercise declares.
 *
 * @param checks the ids of the checks, in the exercise's order
 * @param safety the ids of the safety checks, which pass even before the learner has done anything
 * @param hasExtended whether there is an optional extended check, which runs after a pass and is not among {@code checks}
 */
public record DeclaredChecks(List<String> checks, Set<String> safety, boolean hasExtended) {
    public DeclaredChecks {
        checks = List.copyOf(checks);
        safety = Set.copyOf(safety);
        if (checks.isEmpty() || safety.containsAll(checks) || !checks.containsAll(safety)) {
            throw new IllegalArgumentException(
                    "an exercise has checks, and not all are about safety: " + checks + ", safety " + safety);
        }
    }

    public static DeclaredChecks of(LabChecks lab) {
        List<Check> checks = lab.checks();
        return new DeclaredChecks(
                checks.stream().map(Check::id).toList(),
                checks.stream().filter(Check::isSafety).map(Check::id).collect(Collectors.toSet()),
                lab.extendedCheck().isPresent());
    }

    List<String> withExtended() {
        return hasExtended
                ? Stream.concat(checks.stream(), Stream.of(ExtendedCheck.ID)).toList()
                : checks;
    }

    /** The default share of a check in the exercise's points, which applies if the rubric does not mention the check. */
    ExerciseRubric.Share share(String check) {
        if (!checks.contains(check)) {
            return ExerciseRubric.Share.NONE;
        }
        return safety.contains(check) ? ExerciseRubric.Share.SAFETY : ExerciseRubric.Share.EQUAL;
    }
}
