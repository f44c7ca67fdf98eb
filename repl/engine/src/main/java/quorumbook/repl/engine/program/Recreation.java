package quorumbook.repl.engine.program;

import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.VariableTree;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.Modifier;
import quorumbook.repl.input.ParsedInput;
import quorumbook.repl.input.ParsedMembers;

/**
 * A second {@code Properties props = new Properties();} of a script, after a client was made from the first. A class cannot have both
 * declarations, so the second becomes an assignment.
 */
public final class Recreation {
    private Recreation() {}

    /** @param earlier the inputs before it, in their order */
    public static boolean isOne(ParsedInput variable, List<ParsedInput> earlier) {
        Optional<ParsedInput> previous =
                earlier.stream().filter(variable::redefines).reduce((upper, lower) -> lower);
        List<ParsedInput> users = previous
                .filter(each ->
                        createdClass(each).isPresent() && createdClass(each).equals(createdClass(variable)))
                .stream()
                .flatMap(each -> earlier.stream().skip(earlier.lastIndexOf(each)))
                .filter(each -> each.needs(variable))
                .toList();
        boolean wasSetUp = !users.stream().allMatch(ParsedInput::isDeclaration);
        return wasSetUp && users.stream().anyMatch(ParsedInput::isVariable);
    }

    private static Optional<String> createdClass(ParsedInput input) {
        return ParsedMembers.ofSnippets(input.text())
                .first(VariableTree.class)
                .filter(each -> input.declarations().size() == 1
                        && !Part.modifiers(each).contains(Modifier.FINAL))
                .map(each -> each.getInitializer() instanceof NewClassTree created
                        ? each.getType() + " " + created.getIdentifier()
                        : null);
    }

    /** The offset at which the assignment begins in such a declaration. */
    public static int endOfType(String declaration) {
        ParsedMembers parsed = ParsedMembers.ofSnippets(declaration);
        return parsed.end(parsed.first(VariableTree.class).orElseThrow().getType());
    }
}
