package quorumbook.repl.grading.prove;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreePath;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.lang.model.element.Modifier;

/**
 * Cuts a source file into the units that a digest takes or leaves: each method, each static field, and the rest of each
 * type (its header, instance fields and constructors). Must run before javac's analysis, which adds generated members.
 */
final class SourceUnits {
    private static final Pattern TOKEN = Pattern.compile(
            String.join(
                    "|",
                    "\"\"\"(?:[^\"\\\\]++|\\\\.|\"(?!\"\"))*+\"\"\"",
                    "\"(?:[^\"\\\\]++|\\\\.)*+\"",
                    "'(?:[^'\\\\]|\\\\.)++'",
                    "//[^\\n]*+",
                    "/\\*.*?\\*/",
                    "\\w++",
                    "\\S"),
            Pattern.DOTALL);

    private final CompilationUnitTree file;
    private final SourcePositions positions;
    private final String source;
    private final List<Unit> units = new ArrayList<>();

    /** @param tokens its text without comments and layout, so that neither changes a digest */
    record Unit(TreePath path, String tokens) {}

    private SourceUnits(CompilationUnitTree file, SourcePositions positions) throws IOException {
        this.file = file;
        this.positions = positions;
        this.source = file.getSourceFile().getCharContent(true).toString();
    }

    static List<Unit> of(CompilationUnitTree file, SourcePositions positions) throws IOException {
        SourceUnits cutter = new SourceUnits(file, positions);
        file.getTypeDecls().forEach(type -> cutter.add(new TreePath(new TreePath(file), type)));
        return cutter.units;
    }

    private void add(TreePath path) {
        Tree tree = path.getLeaf();
        StringBuilder text = new StringBuilder();
        int from = start(tree);
        if (tree instanceof ClassTree type) {
            for (Tree member : type.getMembers()) {
                if (isUnit(member, type)) {
                    text.append(source, from, start(member));
                    from = end(member);
                    add(new TreePath(path, member));
                }
            }
        }
        units.add(new Unit(path, tokens(text.append(source, from, end(tree)))));
    }

    private boolean isUnit(Tree member, ClassTree type) {
        if (member instanceof MethodTree method) {
            return method.getReturnType() != null;
        }
        if (member instanceof VariableTree field) {
            // Enum constants are static too, but stay with their type, since values() reaches all of them. So do the
            // fields of "static int a, b;", which share their text.
            return field.getModifiers().getFlags().contains(Modifier.STATIC)
                    && source.startsWith(";", end(field) - 1)
                    && type.getMembers().stream()
                            .noneMatch(other -> !other.equals(field) && start(other) == start(field));
        }
        return member instanceof ClassTree;
    }

    private int start(Tree tree) {
        return (int) positions.getStartPosition(file, tree);
    }

    private int end(Tree tree) {
        return (int) positions.getEndPosition(file, tree);
    }

    private static String tokens(CharSequence text) {
        return TOKEN.matcher(text.toString().replace("\r\n", "\n"))
                .results()
                .map(MatchResult::group)
                .filter(token -> !token.startsWith("//") && !token.startsWith("/*"))
                .collect(Collectors.joining(" "));
    }
}
