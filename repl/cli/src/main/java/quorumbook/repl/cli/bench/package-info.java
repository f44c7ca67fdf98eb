/**
 * The benchmarks of {@code quorumbook bench}. They compare start-up, snippets, servers and checks with the usual tools, in alternating
 * runs. The package does not depend on the command line. A figure that misses its goal is only shown as such, and fails no build.
 */
@NullMarked
package quorumbook.repl.cli.bench;

import org.jspecify.annotations.NullMarked;
