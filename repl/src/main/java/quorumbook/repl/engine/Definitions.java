package quorumbook.repl.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import quorumbook.repl.input.JavaWords;

/** Finds the definitions that a piece of Java uses, directly or through other definitions. */
final class Definitions {
    private Definitions() {}

    /** A snippet or source files, with the names that they declare or import. */
    record Definition(String source, List<String> names) {}

    /** Goes by names, so it may find more than is used, but never less. The order stays. */
    static List<Definition> usedBy(String source, List<Definition> all) {
        Set<String> names = new JavaWords(source).names().collect(Collectors.toSet());
        List<Definition> unused = new ArrayList<>(all);
        List<Definition> found;
        do {
            found = unused.stream()
                    .filter(each -> each.names().stream().anyMatch(name -> names.contains(name) || name.endsWith("*")))
                    .toList();
            unused.removeAll(found);
            found.forEach(each -> new JavaWords(each.source()).names().forEach(names::add));
        } while (!found.isEmpty());
        return all.stream().filter(each -> !unused.contains(each)).toList();
    }
}
