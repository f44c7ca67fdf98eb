package quorumbook.repl.engine;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ParameterizedTypeTree;
import com.sun.source.tree.Tree;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import quorumbook.repl.input.JavaWords;

/**
 * Lets a sealed type without {@code permits} have its subclasses in other snippets, as it may in one file. JShell cannot infer the
 * clause, and adding to it later would reset the variables of that type. So such a type is compiled as an open one.
 *
 * @param snippets the earlier ones, as JShell got them
 */
record SealedTypes(Supplier<Stream<String>> snippets) {
    private static final String KEYWORD = "sealed";
    private static final Pattern FIRST_CASE = Pattern.compile("(?s)\\bcase\\b.*?(->|:)");

    /** Any other snippet stays as it is. */
    String rewritten(String snippet) {
        if (!snippet.contains(KEYWORD)) {
            return snippet;
        }
        SnippetEdits edits = new SnippetEdits(snippet);
        edits.declaration(ClassTree.class).ifPresent(type -> {
            Set<Modifier> flags = type.getModifiers().getFlags();
            boolean opens = flags.contains(Modifier.SEALED)
                    && type.getPermitsClause().isEmpty()
                    && !hasNestedSubclass(type, type.getSimpleName().toString());
            boolean hasSealedParent = supertypes(type).anyMatch(this::isCompiledAsSealed);
            if (opens || (flags.contains(Modifier.NON_SEALED) && !hasSealedParent)) {
                edits.hide(type.getModifiers(), "(?:non-)?" + KEYWORD);
            }
            if (opens && hasSealedParent) {
                edits.insert(edits.parsed().end(type.getModifiers()), " non-sealed ");
            }
        });
        return edits.result();
    }

    /**
     * Since Java 21, a switch over a sealed type needs no {@code default}, but one over an open type does.
     *
     * @param offset where the snippet begins in the text that the problems refer to
     * @return the snippet with that case added; empty if it has other errors
     */
    Optional<String> withDefaultCases(String snippet, List<Problem> problems, int offset) {
        List<Problem> errors = problems.stream().filter(Problem::isError).toList();
        if (errors.isEmpty()
                || !errors.stream().allMatch(each -> each.message().endsWith("cover all possible input values"))
                || snippets.get().noneMatch(each -> each.contains(SnippetEdits.hidden(KEYWORD)))) {
            return Optional.empty();
        }
        SnippetEdits edits = new SnippetEdits(snippet);
        for (Problem error : errors) {
            int start = error.from() - offset;
            String code = new JavaWords(snippet.substring(start, error.to() - offset)).code();
            Matcher firstCase = FIRST_CASE.matcher(code);
            if (firstCase.find()) {
                // The last case of a statement may fall through into the default.
                boolean staysEmpty =
                        firstCase.group(1).equals(":") && error.message().contains("statement");
                edits.insert(
                        start + code.length() - 1,
                        "default " + firstCase.group(1) + (staysEmpty ? "" : " throw new IllegalStateException();"));
            }
        }
        return Optional.of(edits.result());
    }

    private boolean isCompiledAsSealed(String name) {
        return snippets.get()
                .filter(each -> each.contains(KEYWORD) && each.contains(name))
                .flatMap(each -> ParsedMembers.of(each).first(ClassTree.class).stream())
                .anyMatch(type -> type.getSimpleName().contentEquals(name)
                        && type.getModifiers().getFlags().contains(Modifier.SEALED));
    }

    private static boolean hasNestedSubclass(ClassTree type, String name) {
        return type.getMembers().stream()
                .anyMatch(member -> member instanceof ClassTree nested
                        && (supertypes(nested).anyMatch(name::equals) || hasNestedSubclass(nested, name)));
    }

    private static Stream<String> supertypes(ClassTree type) {
        return Stream.<Tree>concat(Stream.ofNullable(type.getExtendsClause()), type.getImplementsClause().stream())
                .map(each -> each instanceof ParameterizedTypeTree generic ? generic.getType() : each)
                .map(Tree::toString);
    }
}
