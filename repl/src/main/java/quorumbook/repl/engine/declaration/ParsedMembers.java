package quorumbook.repl.engine.declaration;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.Trees;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import quorumbook.repl.input.JavaParsing;

/** Snippets parsed as the members of a class. With a syntax error, it has what javac's parser could recover. */
public record ParsedMembers(CompilationUnitTree unit, SourcePositions positions, boolean hasErrors) {
    private static final String WRAPPER = "class W {";

    public static ParsedMembers of(String source) {
        DiagnosticCollector<JavaFileObject> errors = new DiagnosticCollector<>();
        JavacTask task = JavaParsing.task(WRAPPER + source + "\n}", errors);
        CompilationUnitTree unit = JavaParsing.parse(task);
        return new ParsedMembers(
                unit,
                Trees.instance(task).getSourcePositions(),
                !errors.getDiagnostics().isEmpty());
    }

    /** The text of each type among these members, with the comments before it, by its name. */
    public static Map<String, String> typesIn(String source) {
        ParsedMembers parsed = of(source);
        Map<String, String> types = new LinkedHashMap<>();
        int from = 0;
        for (Tree member : parsed.hasErrors() ? List.<Tree>of() : parsed.members()) {
            if (member instanceof ClassTree type) {
                types.put(type.getSimpleName().toString(), source.substring(from, parsed.end(type)));
            }
            from = parsed.end(member);
        }
        return types;
    }

    public List<? extends Tree> members() {
        return ((ClassTree) unit.getTypeDecls().get(0)).getMembers();
    }

    /** The first member, if it is of that kind. */
    public <T extends Tree> Optional<T> first(Class<T> kind) {
        return members().stream().findFirst().filter(kind::isInstance).map(kind::cast);
    }

    public int start(Tree tree) {
        return (int) positions.getStartPosition(unit, tree) - WRAPPER.length();
    }

    public int end(Tree tree) {
        return (int) positions.getEndPosition(unit, tree) - WRAPPER.length();
    }
}
