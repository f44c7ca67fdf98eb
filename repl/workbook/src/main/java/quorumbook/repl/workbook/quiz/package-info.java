/** The quiz questions, review schedule and other solutions that follow a pass. This package does not depend on the prompt or a terminal. */
@NullMarked
package quorumbook.repl.workbook.quiz;

import org.jspecify.annotations.NullMarked;
