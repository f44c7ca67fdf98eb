package quorumbook.repl.engine.program;

import java.util.List;

/**
 * What has become of a program's text.
 *
 * @param members the inputs and helpers in its class; none if it runs as snippets
 */
public record DeclaredProgram(List<String> members, List<TrialLine> trialLines) {
    public static final DeclaredProgram NONE = new DeclaredProgram(List.of(), List.of());
}
