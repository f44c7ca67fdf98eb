package quorumbook.repl.input;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells which declarations replace each other: imports, types and variables of one name, and methods of one signature. */
public final class DeclaredNames {
    private static final String WRAPPER = "class W {";
    static final String VARIABLE = "variable ";

    private DeclaredNames() {}

    /** A declaration or a source file, with its place in the input. */
    private record Part(Set<String> names, int start, int end) {}

    /** Keys that are equal for declarations that replace each other. Empty for statements and commands. */
    public static Set<String> of(String input) {
        return parts(input).stream().flatMap(part -> part.names().stream()).collect(Collectors.toSet());
    }

    public static boolean hasVariable(String input) {
        return of(input).stream().anyMatch(name -> name.startsWith(VARIABLE));
    }

    /**
     * The inputs without the declarations that a later one has replaced.
     *
     * @param alsoVariables false if the value of a variable may be a step of the solution, as in {@code var p = zk.create(…)}
     */
    public static List<String> withoutReplaced(List<String> inputs, boolean alsoVariables) {
        List<String> kept = new ArrayList<>();
        Set<String> later = new HashSet<>();
        for (int index = inputs.size() - 1; index >= 0; index--) {
            StringBuilder rest = new StringBuilder(inputs.get(index));
            List<Part> parts = parts(inputs.get(index));
            for (int number = parts.size() - 1; number >= 0; number--) {
                Part part = parts.get(number);
                if (!part.names().isEmpty() && later.containsAll(part.names())) {
                    rest.delete(part.start(), part.end());
                }
                part.names().stream()
                        .filter(name -> alsoVariables || !name.startsWith(VARIABLE))
                        .forEach(later::add);
            }
            if (rest.length() == inputs.get(index).length()) {
                kept.add(0, inputs.get(index));
            } else if (JavaOutline.of(rest.toString()).hasCode()) {
                kept.add(0, rest.toString().strip());
            }
        }
        return kept;
    }

    private static List<Part> parts(String input) {
        return JavaSources.of(input)
                .map(sources -> files(input, sources))
                .orElseGet(() -> Language.of(input) == Language.JAVA ? snippets(input) : List.of());
    }

    /** A file's part begins with the line that marks it. */
    private static List<Part> files(String input, JavaSources sources) {
        List<Part> parts = new ArrayList<>();
        int start = 0;
        for (JavaFile file : sources.files()) {
            int end = Math.min(
                    input.length(),
                    Math.max(start, input.indexOf(file.text(), start))
                            + file.text().length()
                            + 1);
            parts.add(new Part(
                    file.typeNames().stream().map(name -> "type " + name).collect(Collectors.toSet()), start, end));
            start = end;
        }
        return parts;
    }

    /** The semicolon of a variable is optional at the prompt. */
    private static List<Part> snippets(String input) {
        String code = JavaOutline.of(input).code().strip();
        if (code.matches("(?:import\\s[^;]*+;?\\s*+)++")) {
            Set<String> imports = Stream.of(code.split(";"))
                    .map(each -> each.replaceAll("\\s+", " ").strip())
                    .collect(Collectors.toSet());
            return List.of(new Part(imports, 0, input.length()));
        }
        FileStructure parsed = FileStructure.parse(WRAPPER + withoutVar(input) + "\n;}");
        List<Part> parts = new ArrayList<>();
        int start = 0;
        for (Tree member : parsed.isValid() ? parsed.types().get(0).getMembers() : List.<Tree>of()) {
            int end = Math.min(input.length(), parsed.end(member) - WRAPPER.length());
            Set<String> names = new HashSet<>(names(member));
            if (parsed.start(member) - WRAPPER.length() < start) {
                // The variables of "int a, b;" are one declaration.
                Part first = parts.remove(parts.size() - 1);
                names.addAll(first.names());
                start = first.start();
            }
            parts.add(new Part(names, start, end));
            start = end;
        }
        return parts;
    }

    /** A field cannot be a {@code var}. The positions stay. */
    private static String withoutVar(String input) {
        return input.replaceAll("\\bvar(?=\\s)", "Var");
    }

    private static Set<String> names(Tree member) {
        if (member instanceof MethodTree method) {
            return Set.of(method.getParameters().stream()
                    .map(parameter -> erased(parameter.getType()))
                    .collect(Collectors.joining(",", method.getName() + "(", ")")));
        }
        if (member instanceof VariableTree variable) {
            return Set.of(VARIABLE + variable.getName());
        }
        return member instanceof ClassTree type ? Set.of("type " + type.getSimpleName()) : Set.of();
    }

    /** Without type arguments and package. */
    private static String erased(Tree type) {
        return type.toString().replaceAll("<.*>|\\b\\p{Ll}\\w*\\.", "");
    }
}
