/**
 * Decodes the text files that people write: submissions, rubrics, rosters, syllabi and lessons. The package is in this module because
 * lessons need it and depend on no other module. It does not interpret the text.
 */
@NullMarked
package quorumbook.lessons.text;

import org.jspecify.annotations.NullMarked;
