/**
 * The class's gradebook, with a row for each student, and the files that Canvas, Moodle and spreadsheets read. This package does not depend
 * on clusters, pages, or the place where results are stored.
 */
@NullMarked
package quorumbook.repl.grading.gradebook;

import org.jspecify.annotations.NullMarked;
