/**
 * The students of a course, read from a course site's export or a plain list, and which submission belongs to whom. This package does not
 * depend on results or points.
 */
@NullMarked
package quorumbook.repl.grading.roster;

import org.jspecify.annotations.NullMarked;
