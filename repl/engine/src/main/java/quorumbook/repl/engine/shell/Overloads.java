package quorumbook.repl.engine.shell;

import com.sun.source.tree.MethodTree;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import jdk.jshell.JShell;
import jdk.jshell.MethodSnippet;
import jdk.jshell.Snippet;
import jdk.jshell.SnippetEvent;
import quorumbook.repl.input.ParsedInput;
import quorumbook.repl.input.ParsedMembers;

/**
 * Lets a method outside of classes call another overload of itself on JDK 17, as it can on JDK 25. JShell 17 puts each method into a
 * class of its own, where its name hides the other overloads. It puts them into one class only if the body of each mentions that name.
 */
final class Overloads {
    private final JShell shell;
    private final Set<String> linkedNames = new HashSet<>();

    Overloads(JShell shell) {
        this.shell = shell;
    }

    /**
     * If the snippet is a method that calls its own name, all methods of that name are {@link #rewritten} from now on.
     *
     * @return the earlier methods that must be declared again for this
     */
    List<MethodSnippet> link(String snippet) {
        String name = ParsedMembers.of(snippet)
                .first(MethodTree.class)
                .map(method -> method.getName().toString())
                .orElse("");
        boolean callsOwnName = !name.isEmpty() && ParsedInput.of(snippet).uses().contains(name + "(");
        return callsOwnName && linkedNames.add(name)
                ? shell.methods().filter(each -> each.name().equals(name)).toList()
                : List.of();
    }

    /** Adds dead code that mentions the name to a method with a linked name. Any other snippet stays as it is. */
    String rewritten(String snippet) {
        if (linkedNames.stream().noneMatch(snippet::contains)) {
            return snippet;
        }
        SnippetEdits edits = new SnippetEdits(snippet);
        edits.declaration(MethodTree.class)
                .filter(method -> method.getBody() != null
                        && linkedNames.contains(method.getName().toString()))
                .ifPresent(method -> edits.insert(edits.parsed().start(method.getBody()) + 1, mentionOf(method)));
        return edits.result();
    }

    private static String mentionOf(MethodTree method) {
        boolean isAlsoAParameter =
                method.getParameters().stream().anyMatch(each -> each.getName().contentEquals(method.getName()));
        String variable = isAlsoAParameter ? "" : "int " + method.getName() + " = 0; ";
        return "if (false) { " + variable + "Object $mention = " + method.getName() + "; }";
    }

    /**
     * Like {@link JShell#eval}. JShell first compiles a method alone, and may reject it there, as for a {@code catch} of what the other
     * overload throws. It then adds the others only if the method replaces one, so a placeholder is declared for it to replace.
     */
    List<SnippetEvent> eval(String snippet) {
        List<SnippetEvent> events = shell.eval(snippet);
        boolean wasRejectedAlone = events.size() == 1
                && events.get(0).status() == Snippet.Status.REJECTED
                && events.get(0).snippet() instanceof MethodSnippet method
                && linkedNames.contains(method.name())
                && shell.methods().anyMatch(each -> each.name().equals(method.name()));
        if (!wasRejectedAlone) {
            return events;
        }
        Snippet placeholder =
                shell.eval(Placeholder.of(SnippetEdits.written(snippet))).get(0).snippet();
        return shell.eval(snippet).stream()
                .filter(each -> !each.snippet().equals(placeholder))
                .toList();
    }
}
