/**
 * Compiles a learner's program with javac, as the body of one class. The entry is {@link
 * quorumbook.repl.engine.program.ProgramJavac}, which also decides when a program has to run as snippets instead. It
 * knows nothing of JShell or of the JVM that loads the class.
 *
 * <p>Runs where its shell runs, in the workbook or a compiler JVM, on the thread that uses the shell. Nothing needs
 * closing.
 */
@NullMarked
package quorumbook.repl.engine.program;

import org.jspecify.annotations.NullMarked;
