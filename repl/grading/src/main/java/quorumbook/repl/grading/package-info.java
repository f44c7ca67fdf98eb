/** Grading without a prompt: importing submissions, running them, and storing and presenting the results. */
@NullMarked
package quorumbook.repl.grading;

import org.jspecify.annotations.NullMarked;
