package quorumbook.repl.engine.shell;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.JShell;
import quorumbook.labs.text.Texts;
import quorumbook.repl.engine.advice.Advice;

/** Describes the names that a declaration uses and that are not declared yet. */
record UnresolvedReferences(JShell shell) {
    private static final Pattern NOT_APPLICABLE =
            Pattern.compile("(?s)(\\w+ \\S+) in .*?cannot be applied.*?found: +(?:no arguments)?([^\\r\\n]*)");

    /** JShell also waits for an overload that fits a call, but does not list it. */
    List<String> missing(DeclarationSnippet snippet) {
        Stream<String> overloads = shell.diagnostics(snippet)
                .map(error -> NOT_APPLICABLE.matcher(error.getMessage(Locale.ROOT)))
                .filter(Matcher::lookingAt)
                .map(call -> call.group(1) + "(" + call.group(2) + ")");
        return Stream.concat(shell.unresolvedDependencies(snippet), overloads)
                .distinct()
                .toList();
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
