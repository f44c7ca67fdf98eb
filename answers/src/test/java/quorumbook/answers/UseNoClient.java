package quorumbook.answers;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

final class UseNoClient extends ArchCondition<JavaMethod> {
    private static final List<String> CLIENTS = List.of(
            "org.apache.zookeeper.",
            "org.apache.kafka.",
            "org.testcontainers.",
            "java.net.",
            "quorumbook.labs.cluster.Cluster");

    /** Pure functions, with which a judge finds the partition of a key. */
    private static final String KAFKAS_HASHING = "org.apache.kafka.common.utils.Utils";

    UseNoClient() {
        super("use no client, socket or cluster, also not through another method");
    }

    @Override
    public void check(JavaMethod judge, ConditionEvents events) {
        for (JavaAccess<?> access : accesses(judge, new HashSet<>())) {
            String target = access.getTargetOwner().getFullName();
            boolean client = !target.equals(KAFKAS_HASHING)
                    && CLIENTS.stream()
                            .anyMatch(name -> name.endsWith(".") ? target.startsWith(name) : target.equals(name));
            events.add(new SimpleConditionEvent(judge, !client, access.getDescription()));
        }
    }

    private static List<JavaAccess<?>> accesses(JavaCodeUnit code, Set<JavaCodeUnit> visited) {
        List<JavaAccess<?>> found = new ArrayList<>();
        if (code.getOwner().getPackageName().startsWith("quorumbook.") && visited.add(code)) {
            for (JavaAccess<?> access : code.getAccessesFromSelf()) {
                found.add(access);
                if (access.getTarget().resolveMember().orElse(null) instanceof JavaCodeUnit called) {
                    found.addAll(accesses(called, visited));
                }
            }
        }
        return found;
    }
}
