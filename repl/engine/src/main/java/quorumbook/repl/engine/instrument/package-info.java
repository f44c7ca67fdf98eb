/**
 * Rewrites the learner's classes with ASM, so that they call the agent's hooks. The entry point is
 * {@link quorumbook.repl.engine.instrument.Instrumenter}.
 *
 * <p>Runs in the workbook, on whichever thread sends the classes. It has no state and nothing to close.
 */
@NullMarked
package quorumbook.repl.engine.instrument;

import org.jspecify.annotations.NullMarked;
