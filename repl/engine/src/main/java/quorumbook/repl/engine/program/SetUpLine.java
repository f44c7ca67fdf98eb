package quorumbook.repl.engine.program;

import java.util.Set;

/**
 * A statement or block of a program's file that every worker runs, or a variable that is a field only for what its initializer does.
 *
 * @param line its first line, counted from 1
 * @param variables the names of those that it sets up; none for an ordinary initializer block
 */
public record SetUpLine(int line, String text, Set<String> variables) {}
