/**
 * The output folder of grading: a receipt for each attempt, and an index of them. This package does not depend on how attempts are run, or
 * on the report formats.
 */
@NullMarked
package quorumbook.repl.grading.store;

import org.jspecify.annotations.NullMarked;
