package quorumbook.repl.engine.snippet;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import quorumbook.agent.protocol.CommandType;
import quorumbook.agent.protocol.Notice;
import quorumbook.agent.protocol.Payload;
import quorumbook.agent.protocol.Wire;
import quorumbook.labs.text.Texts;
import quorumbook.repl.engine.shell.SessionState;
import quorumbook.repl.engine.source.SourceCompiler;
import quorumbook.repl.input.JavaFile;

/**
 * Owns what the learner's code has left running in the JVM of snippets, and ends it when that code is replaced. Only one version of a
 * program lives at a time. Callers must hold the shell's lock.
 */
record RunningCode(SnippetJvm jvm, SessionState state) {
    /** Call it when the shell has the next version. */
    void endEarlierVersion() {
        Set<String> lost = new TreeSet<>(state.dropEarlierVersion());
        Set<String> current = state.retireClasses();
        lost.addAll(state.dropVariables(endAllBut(current, jvm.retain(current))));
        if (!lost.isEmpty()) {
            jvm.output().event(Texts.of(Notice.VARIABLES_LOST.template(), String.join(", ", lost)));
        }
    }

    /** The JVM ends next. Before that, the program runs its shutdown hooks and closes its sessions. */
    void endAttempt() {
        if (state.hasProgram()) {
            Set<String> others = state.classesOutsideProgram();
            var unused = endAllBut(others, List.copyOf(others));
        }
        state.endAttempt();
        var unused = jvm.retain(state.retireClasses());
    }

    /** Returns the names of the variables that hold an object of the ended code. */
    private List<String> endAllBut(Set<String> current, List<String> kept) {
        return List.of(jvm.ask(Payload.of(CommandType.END_VERSION, out -> {
                    Wire.writeList(out, current, Wire::writeText);
                    Wire.writeList(out, kept, Wire::writeText);
                }))
                .split(" "));
    }

    /** Call it when the file was compiled again. The files that came with it may be part of another program too. */
    void endEarlierVersionOf(JavaFile file) {
        // A submission of an earlier release may rely on the clients of a replaced class.
        if (!jvm.stopEndsProgram()) {
            return;
        }
        List<String> classes = file.qualifiedTypeNames().stream()
                .map(name -> name.contains(".") ? name : SourceCompiler.SNIPPET_PACKAGE + "." + name)
                .toList();
        var unused = jvm.ask(Payload.of(CommandType.END_SOURCES, out -> Wire.writeList(out, classes, Wire::writeText)));
    }

    /** As an event, because loading a program shows no results. */
    void announceResetVariables() {
        state.notesOnResetVariables().forEach(jvm.output()::event);
    }
}
