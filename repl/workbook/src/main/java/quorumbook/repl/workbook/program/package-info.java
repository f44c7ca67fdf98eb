/**
 * The learner's program: its file, the edits that the prompt makes to it, and loading it into the Java session. A <em>helper</em> is a
 * definition from outside the file that the program uses. <em>Set-up</em> is a statement that every worker runs to initialize a variable. A
 * <em>trial line</em> is Java in the file that no worker runs. An <em>action</em> is an input of the file that runs after loading.
 */
@NullMarked
package quorumbook.repl.workbook.program;

import org.jspecify.annotations.NullMarked;
