package quorumbook.repl.input;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.EmptyStatementTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.PrimitiveTypeTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.VariableTree;
import java.util.Optional;

/** Java with {@code &} at its end, where that is meant as in a shell, and not as an operator. */
public final class BackgroundCall {
    private BackgroundCall() {}

    /** The Java without its {@code &}, and without a comment after that. */
    public static Optional<String> of(String input) {
        JavaOutline outline = JavaOutline.of(input);
        String code = outline.code();
        if (!code.endsWith("&") || outline.isOpen()) {
            return Optional.empty();
        }
        String java =
                JavaOutline.unescaped(input).substring(0, code.length() - 1).strip();
        boolean isMeant = JavaOutline.of(java).endsDeclaration()
                || lastStatement(java)
                        .filter(last -> canBeJob(last) || declaresObject(last))
                        .isPresent();
        return Optional.of(java).filter(any -> isMeant);
    }

    /** Whether it ends with a call, a block, a loop or a similar statement. A declaration would be lost in the job's JVM. */
    public static boolean isPossibleFor(String java) {
        return lastStatement(java).filter(BackgroundCall::canBeJob).isPresent();
    }

    /** Whether it can be read as statements or as declarations. */
    public static boolean isWellFormed(String java) {
        return lastStatement(java).isPresent()
                || !ParsedMembers.withoutHeader(java).hasErrors();
    }

    private static Optional<StatementTree> lastStatement(String java) {
        ParsedMembers parsed = ParsedMembers.of("{" + ParsedMembers.withVarAsAType(java) + "\n;}");
        return parsed.first(BlockTree.class).filter(any -> !parsed.hasErrors()).stream()
                .<StatementTree>flatMap(block -> block.getStatements().stream())
                .filter(each -> !(each instanceof EmptyStatementTree))
                .reduce((earlier, later) -> later);
    }

    private static boolean canBeJob(StatementTree statement) {
        return statement instanceof ExpressionStatementTree line
                ? line.getExpression() instanceof MethodInvocationTree
                : !(statement instanceof VariableTree || statement instanceof ClassTree);
    }

    /** The operator gives a primitive value, so {@code String id = register() &} does not continue below. */
    private static boolean declaresObject(StatementTree statement) {
        return statement instanceof VariableTree variable
                && !(variable.getType() instanceof PrimitiveTypeTree)
                && variable.getInitializer() instanceof MethodInvocationTree;
    }
}
