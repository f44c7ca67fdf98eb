/** Compares what the playground's producers have sent with what a topic has. */
@NullMarked
package quorumbook.repl.workbook.audit;

import org.jspecify.annotations.NullMarked;
