/** Renders the parts of a course as HTML that both the static site and the live page show. */
@NullMarked
package quorumbook.repl.workbook.html;

import org.jspecify.annotations.NullMarked;
