/**
 * The command line, with one picocli class for each sub-command. It is loaded only when needed, because picocli would delay the first
 * prompt. The classes read their options and delegate the work to other packages.
 */
@NullMarked
package quorumbook.repl.cli;

import org.jspecify.annotations.NullMarked;
