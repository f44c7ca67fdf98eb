/** The teacher's rules for a term: assignments, deadlines and overrides. It changes no verdict or receipt. */
@NullMarked
package quorumbook.repl.grading.term;

import org.jspecify.annotations.NullMarked;
