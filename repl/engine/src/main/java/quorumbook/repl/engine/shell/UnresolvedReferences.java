package quorumbook.repl.engine.shell;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.Diag;
import jdk.jshell.JShell;
import quorumbook.labs.text.Texts;
import quorumbook.repl.engine.advice.Advice;

/** Describes the names that a declaration uses and that are not declared yet. */
record UnresolvedReferences(JShell shell) {
    private static final Pattern NOT_APPLICABLE =
            Pattern.compile("(?s)(\\w+) (\\S+) in .*?cannot be applied.*?found: +(?:no arguments)?([^\\r\\n]*)");

    private static final Pattern NONE_SUITABLE =
            Pattern.compile("no suitable (method) found for (\\S+?)\\((?:no arguments)?(.*)\\)");

    /** JShell also waits for an overload that fits a call, but does not list it. */
    List<String> missing(DeclarationSnippet snippet) {
        Stream<String> overloads = shell.diagnostics(snippet).flatMap(error -> wantedOverload(error).stream());
        return Stream.concat(shell.unresolvedDependencies(snippet), overloads)
                .distinct()
                .toList();
    }

    /** If the error says that a call fits no overload, returns the signature that the call needs, such as {@code method size(int)}. */
    static Optional<String> wantedOverload(Diag error) {
        return Stream.of(NOT_APPLICABLE, NONE_SUITABLE)
                .map(pattern -> pattern.matcher(error.getMessage(Locale.ROOT)))
                .filter(Matcher::lookingAt)
                .map(call -> call.group(1) + " " + call.group(2) + "(" + call.group(3) + ")")
                .findFirst();
    }

    String inWords(DeclarationSnippet snippet) {
        return inWords(snippet, missing(snippet));
    }

    static String inWords(DeclarationSnippet snippet, List<String> missing) {
        String clause =
                Texts.of("{0} cannot be used until {1} is declared", snippet.name(), Texts.join(", and ", missing));
        return Advice.appended(clause, Advice.aboutMissing(missing).orElse(""));
    }
}
