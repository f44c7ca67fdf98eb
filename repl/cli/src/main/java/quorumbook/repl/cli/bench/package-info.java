/**
 * The benchmarks of {@code quorumbook bench}. They time start-up, snippets, servers, checks and grading, beside a baseline where
 * there is one. The package does not depend on the command line.
 */
@NullMarked
package quorumbook.repl.cli.bench;

import org.jspecify.annotations.NullMarked;
