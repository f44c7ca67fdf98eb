package quorumbook.answers;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaMethod;
import java.util.Set;
import quorumbook.labs.Verdict;
import quorumbook.labs.kit.Judge;

/** A judge is a method that returns a verdict, or one whose lambdas do: a factory of judges, and an exercise's {@code checks()}. */
final class Judges extends DescribedPredicate<JavaMethod> {
    private static final Set<String> RESULTS = Set.of(Verdict.class.getName(), Judge.class.getName());

    Judges() {
        super("judge a history");
    }

    @Override
    public boolean test(JavaMethod method) {
        return RESULTS.contains(method.getRawReturnType().getName())
                || (method.getName().equals("checks") && method.getOwner().isAssignableTo("quorumbook.labs.Lab"));
    }
}
