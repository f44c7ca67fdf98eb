/** The entry point, which starts the prompt or passes the arguments to the command line parser. It implements none of the commands. */
@NullMarked
package quorumbook.repl;

import org.jspecify.annotations.NullMarked;
