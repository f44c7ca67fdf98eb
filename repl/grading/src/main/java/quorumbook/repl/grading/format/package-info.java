/**
 * Writes scored results in the formats that grading platforms read. Text from a learner is sanitised by
 * {@link quorumbook.repl.grading.format.CleanText}. This package does not depend on clusters, the learner's code or the command line.
 */
@NullMarked
package quorumbook.repl.grading.format;

import org.jspecify.annotations.NullMarked;
