package quorumbook.repl.grading.prove;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import quorumbook.labs.Verdict;
import quorumbook.repl.file.Sha256;
import quorumbook.repl.grading.prove.SourceUnits.Unit;

/**
 * The source of one package as a graph of what refers to what. A lab's trial code is all that its class reaches in that
 * package, except its checks. Checks and trials often share a file, so a digest of files would not do; and bytecode differs
 * between JDKs.
 */
final class TrialCode {
    /** The methods of {@code Lab} that have no effect on a history. */
    private static final Set<String> NOT_TRIAL = Set.of(
            "checks",
            "checksFor",
            "earlierJudges",
            "isReadable",
            "exampleAnswer",
            "reasonToReset",
            "measurements",
            "debrief",
            "floor");

    /** Shared and never closed, because indexing the class path takes most of an analysis. Guarded by the class. */
    private static final StandardJavaFileManager FILES =
            ToolProvider.getSystemJavaCompiler().getStandardFileManager(null, null, StandardCharsets.UTF_8);

    private final Map<String, Node> nodes = new HashMap<>();

    private record Node(String tokens, Set<String> references) {}

    private TrialCode() {}

    /** @throws ProofException if the files do not compile */
    static synchronized TrialCode of(List<Path> sources) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        // Forgets the text of sources, which may have changed.
        FILES.flush();
        List<String> options = List.of("-proc:none", "-classpath", System.getProperty("java.class.path"));
        JavacTask task = (JavacTask)
                compiler.getTask(null, FILES, diagnostics, options, null, FILES.getJavaFileObjectsFromPaths(sources));
        Trees trees = Trees.instance(task);
        List<Unit> units = new ArrayList<>();
        for (CompilationUnitTree file : task.parse()) {
            units.addAll(SourceUnits.of(file, trees.getSourcePositions()));
        }
        task.analyze();
        requireNoError(diagnostics);
        TrialCode code = new TrialCode();
        code.index(units, trees);
        return code;
    }

    private static void requireNoError(DiagnosticCollector<JavaFileObject> diagnostics) {
        for (Diagnostic<?> diagnostic : diagnostics.getDiagnostics()) {
            if (diagnostic.getKind() == Diagnostic.Kind.ERROR) {
                throw new ProofException("The exercise's source does not compile: " + diagnostic);
            }
        }
    }

    private void index(List<Unit> units, Trees trees) {
        Map<Tree, Element> declared = new HashMap<>();
        for (Unit unit : units) {
            Element element = trees.getElement(unit.path());
            if (element != null) {
                declared.put(unit.path().getLeaf(), element);
            }
        }
        for (Unit unit : units) {
            Element element = declared.get(unit.path().getLeaf());
            if (element != null && !isCheck(element)) {
                nodes.put(name(element), new Node(unit.tokens(), references(unit.path(), element, declared, trees)));
            }
        }
    }

    private static boolean isCheck(Element element) {
        return element instanceof ExecutableElement method
                && (method.getReturnType().toString().equals(Verdict.class.getName())
                        || (mayOverride(method)
                                && NOT_TRIAL.contains(method.getSimpleName().toString())));
    }

    /** Such a method can be called through an interface, without any reference to it. */
    private static boolean mayOverride(Element member) {
        Set<Modifier> modifiers = member.getModifiers();
        return member instanceof ExecutableElement
                && !modifiers.contains(Modifier.STATIC)
                && (modifiers.contains(Modifier.PUBLIC) || member.getAnnotation(Override.class) != null);
    }

    private static Set<String> references(TreePath unit, Element element, Map<Tree, Element> declared, Trees trees) {
        Set<String> references = new HashSet<>(Set.of(name(element.getEnclosingElement())));
        new TreePathScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
                if (tree == null) {
                    return null;
                }
                Element member = declared.get(tree);
                if (member == null) {
                    Element used = trees.getElement(new TreePath(getCurrentPath(), tree));
                    if (used != null) {
                        // A constructor, an enum constant or an instance field is part of its type's text.
                        references.add(name(used));
                        references.add(name(used.getEnclosingElement()));
                    }
                    return super.scan(tree, null);
                }
                if (mayOverride(member)) {
                    references.add(name(member));
                }
                return null;
            }
        }.scan(unit, null);
        return references;
    }

    private static String name(@Nullable Element element) {
        return element == null || element instanceof TypeElement
                ? String.valueOf(element)
                : element.getEnclosingElement() + "#" + element;
    }

    /** @throws ProofException if the package does not declare that class */
    String digest(String labClass) {
        if (!nodes.containsKey(labClass)) {
            throw new ProofException("The source of %s was not found.".formatted(labClass));
        }
        Set<String> reached = new HashSet<>(Set.of(labClass));
        Deque<String> pending = new ArrayDeque<>(reached);
        List<String> texts = new ArrayList<>();
        while (!pending.isEmpty()) {
            Node node = Objects.requireNonNull(nodes.get(pending.remove()));
            texts.add(node.tokens());
            node.references().stream()
                    .filter(name -> nodes.containsKey(name) && reached.add(name))
                    .forEach(pending::add);
        }
        return Sha256.of(texts.stream().sorted().collect(Collectors.joining("\n")));
    }
}
