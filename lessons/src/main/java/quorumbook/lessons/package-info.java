/**
 * The course's text: the model and parser of lessons, the syllabus that orders them, and the lint that checks them. Parsing must be fast,
 * because the first prompt waits for it. This package does not depend on exercises, clusters, Java evaluation or terminals: here a check is
 * only an id with hints, and Markdown is not rendered.
 */
@NullMarked
package quorumbook.lessons;

import org.jspecify.annotations.NullMarked;
