/** The workflow of {@code grade}. It does not depend on the command line or the terminal. Start reading at {@code GradeRun}. */
@NullMarked
package quorumbook.repl.grading.batch;

import org.jspecify.annotations.NullMarked;
