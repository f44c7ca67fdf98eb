/**
 * The benchmarks of {@code quorumbook bench}. They compare start-up, snippets, servers and checks with the usual tools, in alternating
 * runs. The package does not depend on the command line. A measurement that misses its goal is marked in the output, and fails no build.
 */
@NullMarked
package quorumbook.repl.cli.bench;

import org.jspecify.annotations.NullMarked;
