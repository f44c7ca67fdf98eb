/**
 * Reads the CSV or xlsx tables that teachers provide. No row with text is dropped silently: it is returned, reported in a remark, or causes
 * an error. This package does not depend on students or points.
 */
@NullMarked
package quorumbook.repl.grading.table;

import org.jspecify.annotations.NullMarked;
