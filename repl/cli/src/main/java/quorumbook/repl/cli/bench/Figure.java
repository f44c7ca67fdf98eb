package quorumbook.repl.cli.bench;

/**
 * One measured quantity of a benchmark, which is a row of the result table.
 *
 * @param name the name that {@code bench --only} accepts
 */
record Figure(String name, String description, Unit unit) {}
