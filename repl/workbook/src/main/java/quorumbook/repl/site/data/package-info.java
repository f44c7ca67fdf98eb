/** Records and reads the output of real servers that the site shows. The files are stored beside each lesson. This package has no HTML. */
@NullMarked
package quorumbook.repl.site.data;

import org.jspecify.annotations.NullMarked;
