/**
 * Diagnostics of the learner's program: its output, exceptions and client calls, with their source lines. They explain a verdict, and no
 * check sees them.
 */
@NullMarked
package quorumbook.labs.output;

import org.jspecify.annotations.NullMarked;
