/**
 * Proves an exercise by its answers: runs them on real servers, records what happened, and judges the recordings again
 * without servers. Knows nothing of the command line or of JUnit, which both call it.
 */
@NullMarked
package quorumbook.repl.grading.prove;

import org.jspecify.annotations.NullMarked;
