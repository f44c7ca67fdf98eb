package quorumbook.repl.input;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * An input with what it declares and what it uses.
 *
 * @param keys see {@link DeclaredNames#of}; empty for a statement or a command
 * @param uses see {@link UsedNames#in}
 */
public record ParsedInput(String text, Set<String> keys, Set<String> uses) {
    /** Packages whose classes this JVM has too. */
    private static final Pattern KNOWN_PACKAGE = Pattern.compile(
            "(?:java|javax\\.sql|org\\.apache\\.(?:zookeeper|kafka\\.clients|kafka\\.common))[a-z.]*\\*");

    public static ParsedInput of(String input) {
        // A class with a package comes with the comments above it, which may be the task.
        String text = input.replaceFirst("\\A(?:\\s*+//(?!// file ).*+)++", "").strip();
        if (Language.of(text) != Language.JAVA) {
            return new ParsedInput(text, Set.of(), Set.of());
        }
        Set<String> keys = DeclaredNames.of(text);
        // A syntax error in the body does not hide what is being declared.
        return new ParsedInput(
                text,
                keys.isEmpty() && text.contains("{") ? DeclaredNames.of(heading(text) + " {}") : keys,
                UsedNames.in(text));
    }

    private static String heading(String java) {
        return JavaOutline.of(java).code().replaceFirst("(?s)\\{.*", "");
    }

    /** A method's heading on one line, without its {@code throws} clause. */
    public String signature() {
        return heading(text)
                .replaceAll("\\s+", " ")
                .replace("( ", "(")
                .replaceFirst(" throws .*", "")
                .strip();
    }

    public boolean isDeclaration() {
        return !keys.isEmpty();
    }

    public boolean isVariable() {
        return isDeclaration() && keys.stream().allMatch(key -> key.startsWith(DeclaredNames.VARIABLE));
    }

    public boolean isImport() {
        return isDeclaration() && keys.stream().allMatch(key -> key.startsWith("import "));
    }

    public boolean isMethod() {
        return keys.stream().anyMatch(key -> key.contains("("));
    }

    /** Whether a brace, a comment or a text block is left open. */
    public boolean isUnclosed() {
        return JavaOutline.of(text).isOpen();
    }

    /** What it declares, by the names that {@code /drop} takes. */
    public Set<String> names() {
        return keys.stream().map(ParsedInput::name).collect(Collectors.toSet());
    }

    private static String name(String key) {
        return key.replaceFirst("\\(.*", "").replaceFirst(key.endsWith("*") ? ".* " : ".*[ .]", "");
    }

    /** The names of its methods, or of the methods of its classes. A check can call either. */
    public Set<String> methods() {
        return isMethod()
                ? names()
                : JavaSources.of(text).map(JavaSources::files).orElse(List.of(new JavaFile("", text))).stream()
                        .flatMap(file -> file.types().stream())
                        .flatMap(MainMethod::methods)
                        .filter(method -> method.getReturnType() != null)
                        .map(method -> method.getName().toString())
                        .collect(Collectors.toSet());
    }

    public boolean redefines(ParsedInput other) {
        return !Collections.disjoint(keys, other.keys);
    }

    public boolean overloads(ParsedInput other) {
        return isMethod() && other.isMethod() && !redefines(other) && !Collections.disjoint(names(), other.names());
    }

    /**
     * Whether the program replaces this definition, or has its own overloads for all calls of it. JShell would bind a call to this
     * one if the program's own comes further down.
     */
    public boolean isHiddenBy(List<ParsedInput> program) {
        if (program.stream().noneMatch(this::overloads)) {
            return program.stream().anyMatch(this::redefines);
        }
        return program.stream().anyMatch(each -> each.calls().containsAll(calls()))
                || program.stream().allMatch(each -> Collections.disjoint(each.uses, calls()));
    }

    /** How calls of its methods appear in {@link #uses}. */
    private List<String> calls() {
        return keys.stream()
                .filter(key -> key.contains("("))
                .map(key -> name(key) + "(" + (key.endsWith("()") ? 0 : key.split(",").length))
                .toList();
    }

    /** It compares names, so all overloads count.  */
    public boolean needs(ParsedInput other) {
        return other.keys.stream()
                .anyMatch(key -> (key.endsWith("*") && mayUse(name(key)))
                        || uses.contains(key.contains("(") ? name(key) + "(" : name(key))
                        || (other.isImport() && uses.contains(name(key) + "(")));
    }

    /** Any other import with a star counts as used. */
    private boolean mayUse(String starImport) {
        return !KNOWN_PACKAGE.matcher(starImport).matches()
                || uses.stream()
                        .filter(name -> Character.isUpperCase(name.charAt(0)))
                        .anyMatch(name -> ClassLoader.getSystemResource(
                                        starImport.replace('.', '/').replace("*", name + ".class"))
                                != null);
    }

    /** The candidates that the users need, directly or through other candidates, in their given order. */
    public static List<ParsedInput> neededBy(List<ParsedInput> users, List<ParsedInput> candidates) {
        List<ParsedInput> reached = new ArrayList<>(users);
        Set<ParsedInput> needed = new HashSet<>();
        for (int next = 0; next < reached.size(); next++) {
            for (ParsedInput each : candidates) {
                if (reached.get(next).needs(each) && needed.add(each)) {
                    reached.add(each);
                }
            }
        }
        return candidates.stream().filter(needed::contains).toList();
    }

    public static List<String> texts(List<ParsedInput> inputs) {
        return inputs.stream().map(ParsedInput::text).toList();
    }

    /** With the semicolon that the prompt does not insist on. */
    public String terminated() {
        return (isVariable() || isImport()) && !JavaOutline.of(text).code().endsWith(";")
                ? InputReader.withSemicolon(text)
                : text;
    }
}
