package quorumbook.repl.cli.bench;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.cluster.Backend;
import quorumbook.labs.cluster.Progress;
import quorumbook.labs.cluster.Run;

/** A benchmark of Quorumbook, and optionally of a baseline that does the same task. One run may yield several figures (measurements). */
interface SpeedBenchmark extends AutoCloseable {
    List<Figure> figures();

    /** Describes the baseline. Empty if the benchmark has none. */
    default String baselineDescription() {
        return "";
    }

    /** The text that is printed below the benchmark's rows, once they are measured. */
    default String legend() {
        return baselineDescription().isEmpty() ? "" : "The other: " + baselineDescription();
    }

    /** Why the benchmark cannot run on this machine, and what would help. Empty if it can run. */
    default Optional<String> skipReason() {
        return Optional.empty();
    }

    /** Does the work that must not be timed, such as creating class data sharing archives and warming up. */
    default void prepare(Set<String> wanted, Progress progress) throws Exception {}

    /** Creates the servers' class data sharing archives now. Otherwise their creation would slow down the measured runs. */
    static void warm(Backend backend, Run run, Progress progress) {
        progress.phase("making the servers' class-data archives where there are none, which takes a minute");
        backend.warm(run);
    }

    /** Measures Quorumbook once. Returns a value for each figure whose name is in {@code wanted}, by that name. */
    Map<String, Double> measureQuorumbook(Set<String> wanted) throws Exception;

    /** Measures the baseline once. Returns no values if there is no baseline. */
    default Map<String, Double> measureBaseline(Set<String> wanted) throws Exception {
        return Map.of();
    }

    @Override
    default void close() {}
}
