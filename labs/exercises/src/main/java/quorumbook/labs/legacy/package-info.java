/**
 * Judges the stored histories of earlier revisions of the built-in exercises, and must not change its verdicts. Only the replay of a stored
 * history uses it. It depends on no exercise's classes or constants, so an exercise can change without changing an old verdict.
 */
@NullMarked
package quorumbook.labs.legacy;

import org.jspecify.annotations.NullMarked;
