package quorumbook.repl.engine.program;

import java.util.Set;

/**
 * A statement or block of a program's file that every worker runs, or a variable that is a field only because of its initializer's effect.
 *
 * @param line its first line, counted from 1
 * @param variables the names of the variables that it sets up; empty for an ordinary initializer block
 */
public record SetUpLine(int line, String text, Set<String> variables) {}
