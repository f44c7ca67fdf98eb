package quorumbook.repl.cli.bench;

import java.util.Optional;

/**
 * One measured quantity of a benchmark, which is a row of the result table.
 *
 * @param name the name that {@code bench --only} accepts
 * @param goal empty if the figure only gives context for another figure
 */
record Figure(String name, String description, Unit unit, Optional<Goal> goal) {
    Figure(String name, String description, Unit unit, Goal goal) {
        this(name, description, unit, Optional.of(goal));
    }
}
