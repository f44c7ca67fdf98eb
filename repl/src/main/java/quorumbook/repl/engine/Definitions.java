package quorumbook.repl.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import jdk.jshell.ImportSnippet;
import jdk.jshell.PersistentSnippet;

/** Finds the definitions that a piece of Java uses, directly or through other definitions. */
final class Definitions {
    private Definitions() {}

    /** Goes by names, so it may find more than is used, but never less. The order stays. */
    static List<PersistentSnippet> usedBy(String source, List<PersistentSnippet> all) {
        Set<String> names = new JavaWords(source).names().collect(Collectors.toSet());
        List<PersistentSnippet> unused = new ArrayList<>(all);
        List<PersistentSnippet> found;
        do {
            found = unused.stream()
                    .filter(each -> names.contains(each.name()) || isWildcard(each))
                    .toList();
            unused.removeAll(found);
            found.forEach(each -> new JavaWords(each.source()).names().forEach(names::add));
        } while (!found.isEmpty());
        return all.stream().filter(each -> !unused.contains(each)).toList();
    }

    private static boolean isWildcard(PersistentSnippet snippet) {
        return snippet instanceof ImportSnippet && snippet.name().endsWith("*");
    }
}
