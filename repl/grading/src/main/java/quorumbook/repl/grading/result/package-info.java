/**
 * The result of grading one learner's exercise, as plain data that is stored in receipts and read by every renderer. This package does not
 * depend on how a result is computed or shown.
 */
@NullMarked
package quorumbook.repl.grading.result;

import org.jspecify.annotations.NullMarked;
