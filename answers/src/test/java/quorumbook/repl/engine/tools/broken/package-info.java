/**
 * Breaks a rule on purpose.
 */
@NullMarked
package quorumbook.repl.engine.tools.broken;

import org.jspecify.annotations.NullMarked;
