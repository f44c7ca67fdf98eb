package quorumbook.answers;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;

/** Orders the sub-packages of one package. A sub-package that is not listed is a violation, so that each new one gets a place. */
final class DependOnlyOnLaterPackages extends ArchCondition<JavaClass> {
    private final String root;
    private final List<String> order;

    /** @param order the names of the sub-packages, with "." for the root itself */
    DependOnlyOnLaterPackages(String root, String order) {
        super("depend only on later packages among " + order);
        this.root = root;
        this.order = List.of(order.split(" "));
    }

    @Override
    public void check(JavaClass item, ConditionEvents events) {
        if (rank(item) < 0) {
            events.add(SimpleConditionEvent.violated(item, item.getPackageName() + " has no place in " + order));
        }
        for (Dependency dependency : item.getDirectDependenciesFromSelf()) {
            int target = rank(dependency.getTargetClass());
            if (target >= 0 && target < rank(item)) {
                events.add(SimpleConditionEvent.violated(dependency, dependency.getDescription()));
            }
        }
    }

    private int rank(JavaClass type) {
        String name = type.getPackageName();
        if (name.equals(root)) {
            return order.indexOf(".");
        }
        return name.startsWith(root + ".")
                ? order.indexOf(name.substring(root.length() + 1).split("\\.")[0])
                : -1;
    }
}
