package quorumbook.repl.engine;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import quorumbook.repl.input.JavaParsing;

/** An empty version of a declaration, against which declarations that need each other can be compiled one at a time. */
final class Placeholder {
    private static final String WRAPPER = "class W {";

    private Placeholder() {}

    /** A method keeps its signature. A type keeps only the names of itself and its nested types. */
    static String of(String declaration) {
        CompilationUnitTree unit = JavaParsing.parse(task(declaration));
        Tree tree = ((ClassTree) unit.getTypeDecls().get(0)).getMembers().get(0);
        return tree instanceof ClassTree type
                ? namesOnly(type)
                : CallbackVariable.of(declaration)
                        .map(CallbackVariable::declaration)
                        .orElseGet(() -> withoutBodies(declaration));
    }

    /** Every method in it keeps its signature. Constructors stay, since they may have to call another. */
    static String withoutBodies(String declaration) {
        JavacTask task = task(declaration);
        CompilationUnitTree unit = JavaParsing.parse(task);
        SourcePositions positions = Trees.instance(task).getSourcePositions();
        Deque<Tree> lastFirst = new ArrayDeque<>();
        new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void visitMethod(MethodTree method, @Nullable Void unused) {
                if (method.getBody() != null && method.getReturnType() != null) {
                    lastFirst.push(method.getBody());
                }
                return null;
            }
        }.scan(unit, null);
        StringBuilder source = new StringBuilder(WRAPPER + declaration);
        for (Tree body : lastFirst) {
            source.replace(
                    (int) positions.getStartPosition(unit, body),
                    (int) positions.getEndPosition(unit, body),
                    "{ throw new UnsupportedOperationException(); }");
        }
        return source.substring(WRAPPER.length());
    }

    private static JavacTask task(String declaration) {
        return JavaParsing.task(WRAPPER + declaration + "\n}", diagnostic -> {});
    }

    private static String namesOnly(ClassTree type) {
        String kind = switch (type.getKind()) {
            case INTERFACE -> "interface";
            case ANNOTATION_TYPE -> "@interface";
            case ENUM -> "enum";
            default -> "static class";
        };
        String parameters = type.getTypeParameters().stream()
                .map(parameter -> parameter.getName().toString())
                .collect(Collectors.joining(","));
        String nested = type.getMembers().stream()
                .filter(ClassTree.class::isInstance)
                .map(member -> namesOnly((ClassTree) member))
                .collect(Collectors.joining(" "));
        return "%s %s%s { ; %s }"
                .formatted(kind, type.getSimpleName(), parameters.isEmpty() ? "" : "<" + parameters + ">", nested);
    }
}
