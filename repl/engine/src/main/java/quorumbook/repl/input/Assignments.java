package quorumbook.repl.input;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;
import java.util.Optional;

/** Treats {@code n = n + 1}, {@code n += 1} and {@code n++} alike. */
public final class Assignments {
    private Assignments() {}

    /** Empty unless the tree is an assignment. */
    public static Optional<Tree> target(Tree tree) {
        if (tree instanceof AssignmentTree assignment) {
            return Optional.of(assignment.getVariable());
        }
        if (tree instanceof CompoundAssignmentTree assignment) {
            return Optional.of(assignment.getVariable());
        }
        return tree instanceof UnaryTree unary && unary.getKind().name().endsWith("CREMENT")
                ? Optional.of(unary.getExpression())
                : Optional.empty();
    }
}
