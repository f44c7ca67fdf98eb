/**
 * Decodes the text files that people write: submissions, rubrics, rosters, syllabi and lessons. It is in this module because
 * lessons need it and depend on no other module. Knows nothing of what the text means.
 */
@NullMarked
package quorumbook.lessons.text;

import org.jspecify.annotations.NullMarked;
