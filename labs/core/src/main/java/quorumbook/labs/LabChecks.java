package quorumbook.labs;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.history.History;

/** The part of a {@link Lab} that judges a history. It needs no servers, so it also judges stored histories. */
public interface LabChecks {
    /** The same as the id of its lesson, such as {@code zookeeper/tree}. */
    LabId id();

    /** The checks, in the order in which they are judged and shown. */
    List<Check> checks();

    /** The same checks, as they apply to this history. One that an earlier version of the trial recorded may need other judges. */
    default List<Check> checksFor(History history) {
        return checks();
    }

    /** Empty if the task spares no fault. It is not among {@link #checks()}; see {@link ExtendedCheck}. */
    default Optional<Check> extendedCheck() {
        return Optional.empty();
    }

    /** The ordinary checks, and then the extended one. */
    default List<Check> checksWithExtended() {
        return Stream.concat(checks().stream(), extendedCheck().stream()).toList();
    }

    /** Empty if a grader judges as the prompt does, and all checks have equal shares. */
    default Optional<ScoringRun> scoringRun() {
        return Optional.empty();
    }
}
