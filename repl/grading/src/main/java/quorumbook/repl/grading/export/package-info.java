/**
 * Exports the scripts, configuration templates and instructions with which a grading platform calls {@code ./quorumbook grade}. This
 * package only writes files, and does not grade.
 */
@NullMarked
package quorumbook.repl.grading.export;

import org.jspecify.annotations.NullMarked;
