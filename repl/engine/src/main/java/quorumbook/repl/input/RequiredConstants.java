package quorumbook.repl.input;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.lang.model.element.Modifier;
import org.jspecify.annotations.Nullable;

/** Finds where Java requires a constant expression: in case labels, in annotations, and in the final variables that those use. */
public final class RequiredConstants {
    /** The names that occur in such places. */
    private final Set<String> names;

    /** @param variable the final variable that it initializes, if it is neither a label nor an annotation's argument */
    private record Expression(int start, int end, Set<String> names, Optional<String> variable) {
        boolean mustBeConstant(Set<String> required) {
            return variable.map(required::contains).orElse(true);
        }
    }

    private RequiredConstants(Set<String> names) {
        this.names = names;
    }

    public static RequiredConstants of(List<String> inputs) {
        List<Expression> all =
                inputs.stream().flatMap(each -> expressionsIn(each).stream()).toList();
        Set<Expression> constant = Dependencies.reachedFrom(
                all.stream().filter(each -> each.variable().isEmpty()).toList(),
                all,
                (user, each) -> each.mustBeConstant(user.names()));
        return new RequiredConstants(
                constant.stream().flatMap(each -> each.names().stream()).collect(Collectors.toSet()));
    }

    /** The offsets of one input that are within such an expression. */
    public BitSet positionsIn(String java) {
        BitSet positions = new BitSet();
        expressionsIn(java).stream()
                .filter(each -> each.mustBeConstant(names))
                .forEach(each -> positions.set(each.start(), each.end()));
        return positions;
    }

    private static List<Expression> expressionsIn(String java) {
        List<Expression> found = new ArrayList<>();
        ParsedSnippet.of(ParsedMembers.blankHeader(java))
                .ifPresent(parsed -> new TreeScanner<@Nullable Void, @Nullable Void>() {
                    @Override
                    public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
                        if (tree instanceof CaseTree branch) {
                            branch.getExpressions().forEach(each -> add(each, Optional.empty()));
                        } else if (tree instanceof AnnotationTree annotation
                                && !annotation.getArguments().isEmpty()) {
                            add(annotation, Optional.empty());
                        } else if (tree instanceof VariableTree variable && isFinalWithValue(variable)) {
                            add(
                                    variable.getInitializer(),
                                    Optional.of(variable.getName().toString()));
                        }
                        return super.scan(tree, null);
                    }

                    private void add(Tree tree, Optional<String> variable) {
                        int start = parsed.start(tree);
                        int end = parsed.end(tree);
                        Set<String> names = new JavaWords(java.substring(start, end))
                                .names()
                                .collect(Collectors.toSet());
                        found.add(new Expression(start, end, names, variable));
                    }
                }.scan(parsed.types(), null));
        return found;
    }

    private static boolean isFinalWithValue(VariableTree variable) {
        return variable.getInitializer() != null
                && variable.getModifiers().getFlags().contains(Modifier.FINAL);
    }
}
