package quorumbook.repl.input;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.EmptyStatementTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.StatementTree;
import java.util.List;
import java.util.Optional;

/** A call or a block with {@code &} at its end. After any other Java, an {@code &} is an operator. */
public final class BackgroundCall {
    private BackgroundCall() {}

    /** The Java without its {@code &}. */
    public static Optional<String> of(String input) {
        return Optional.of(input.strip())
                .filter(java ->
                        java.endsWith("&") && JavaOutline.of(java).code().endsWith("&"))
                .map(java -> java.substring(0, java.length() - 1).strip())
                .filter(BackgroundCall::isPossibleFor);
    }

    public static boolean isPossibleFor(String java) {
        ParsedMembers parsed = ParsedMembers.of("{" + java + "\n;}");
        List<? extends StatementTree> statements = parsed.first(BlockTree.class).stream()
                .flatMap(block -> block.getStatements().stream())
                .filter(each -> !(each instanceof EmptyStatementTree))
                .toList();
        return !parsed.hasErrors() && statements.size() == 1 && isCallOrBlock(statements.get(0));
    }

    private static boolean isCallOrBlock(StatementTree statement) {
        return statement instanceof BlockTree
                || (statement instanceof ExpressionStatementTree line
                        && line.getExpression() instanceof MethodInvocationTree);
    }
}
