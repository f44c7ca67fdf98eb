/**
 * The learner's program: its file, the edits that the prompt makes to it, and loading it into the Java session.
 *
 * <p>In this package, a <em>helper</em> is a definition from outside the file that the program uses. <em>Set-up</em> is a statement that
 * initializes one of the program's variables. A <em>trial line</em> only tries the program out, and no worker runs it. An <em>action</em>
 * is an input of the file that runs after the program is loaded.
 */
@NullMarked
package quorumbook.repl.workbook.program;

import org.jspecify.annotations.NullMarked;
