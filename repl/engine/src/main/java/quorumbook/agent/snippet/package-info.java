/**
 * Loads and invokes the classes that the workbook has compiled. The entry is {@link
 * quorumbook.agent.snippet.SnippetRunner}, and the other end is {@code repl.engine.shell}.
 *
 * <p>Runs in an agent JVM. The thread that executes commands calls it, and each snippet runs on a new thread named
 * {@code main}. {@code Shutdown} closes what a stopped snippet or a replaced program has opened; everything else stays
 * until the JVM ends.
 */
@NullMarked
package quorumbook.agent.snippet;

import org.jspecify.annotations.NullMarked;
