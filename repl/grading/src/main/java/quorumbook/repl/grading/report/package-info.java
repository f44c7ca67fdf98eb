/**
 * Renders results as HTML: one page for the class and one for each learner. A static page loads no other resources, and its only script is
 * the inline one that steps through failing cases. Any text may come from a learner, and is therefore escaped. This package does not depend
 * on grading, clusters, or the place where results are stored.
 */
@NullMarked
package quorumbook.repl.grading.report;

import org.jspecify.annotations.NullMarked;
