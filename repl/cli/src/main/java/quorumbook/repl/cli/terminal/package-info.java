/**
 * The terminal user interface: the line editor, the status line, the pager, and scripts on standard input. Only this package imports JLine
 * and prints. It does not depend on lessons, clusters or the Java engine, and reaches them only through {@code Conversation}.
 */
@NullMarked
package quorumbook.repl.cli.terminal;

import org.jspecify.annotations.NullMarked;
