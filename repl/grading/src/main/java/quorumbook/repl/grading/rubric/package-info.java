/**
 * Converts verdicts to points, with a course's rubric and one formula for all report formats. This package uses results, but does not
 * depend on how they are produced or shown.
 */
@NullMarked
package quorumbook.repl.grading.rubric;

import org.jspecify.annotations.NullMarked;
