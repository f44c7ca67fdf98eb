/**
 * The submissions that were imported into a grades folder, and which version of each learner's work counts. The module's README describes
 * the model. This package does not depend on marks or pages.
 */
@NullMarked
package quorumbook.repl.grading.imports;

import org.jspecify.annotations.NullMarked;
