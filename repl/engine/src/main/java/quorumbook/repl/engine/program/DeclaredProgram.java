package quorumbook.repl.engine.program;

import java.util.List;

/**
 * Describes how a program's text was compiled.
 *
 * @param members the inputs and helpers that became members of its class; empty if the program runs as snippets
 * @param trialLines the lines that are not part of the class
 */
public record DeclaredProgram(List<String> members, List<TrialLine> trialLines) {
    public static final DeclaredProgram NONE = new DeclaredProgram(List.of(), List.of());
}
