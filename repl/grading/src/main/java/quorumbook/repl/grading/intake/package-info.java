/**
 * Reads learners' untrusted folders, archives and Git checkouts into one text per exercise. This package does not run or judge a text, and
 * writes no file.
 */
@NullMarked
package quorumbook.repl.grading.intake;

import org.jspecify.annotations.NullMarked;
