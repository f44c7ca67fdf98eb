/** The classroom as {@code grade} sees it: a source of hand-ins, and the receiver of released grades. */
@NullMarked
package quorumbook.repl.classroom.grade;

import org.jspecify.annotations.NullMarked;
