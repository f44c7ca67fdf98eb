/** Figures that a reader steps through: their model, and the parser of the text that authors write. Nothing is drawn here. */
@NullMarked
package quorumbook.lessons.figure;

import org.jspecify.annotations.NullMarked;
