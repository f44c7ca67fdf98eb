/** Turns an attempt into the lines that a grader or {@code /restore} runs. {@code HandInLines} states the rules. */
@NullMarked
package quorumbook.repl.workbook.handin;

import org.jspecify.annotations.NullMarked;
