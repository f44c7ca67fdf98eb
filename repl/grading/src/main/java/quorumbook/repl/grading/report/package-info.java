/**
 * Renders results as HTML: one page for the class and one for each learner. Each file loads no other resources. Any text may come from a
 * learner, and is therefore escaped. This package does not depend on grading, clusters, or the place where results are stored.
 */
@NullMarked
package quorumbook.repl.grading.report;

import org.jspecify.annotations.NullMarked;
