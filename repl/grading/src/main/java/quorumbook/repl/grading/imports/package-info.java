/** What a grades folder was given, and which version of whose work counts. The module's README has the model. Knows nothing of marks or pages. */
@NullMarked
package quorumbook.repl.grading.imports;

import org.jspecify.annotations.NullMarked;
