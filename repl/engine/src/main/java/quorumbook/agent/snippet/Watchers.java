package quorumbook.agent.snippet;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Takes watchers out of a ZooKeeper client that stays open. Its API could do that only with their paths, and would notify them. */
final class Watchers {
    private Watchers() {}

    /** Tells whether it had any of them. Any other object has none. */
    static boolean remove(Object client, Predicate<Object> selected) {
        // By name, because the learner's class path may lack ZooKeeper.
        if (!client.getClass().getName().equals("org.apache.zookeeper.ZooKeeper")) {
            return false;
        }
        try {
            Method getter = client.getClass().getDeclaredMethod("getWatchManager");
            getter.setAccessible(true);
            Object manager = getter.invoke(client);
            boolean hadAny = false;
            for (Field field : manager.getClass().getDeclaredFields()) {
                field.setAccessible(true);
                if (field.get(manager) instanceof Map<?, ?> byPath) {
                    hadAny |= removeFrom(byPath, selected);
                }
            }
            return hadAny;
        } catch (ReflectiveOperationException e) {
            // With another version of the client they stay registered, but their code no longer runs.
            return false;
        }
    }

    private static boolean removeFrom(Map<?, ?> byPath, Predicate<Object> selected) {
        boolean hadAny = false;
        synchronized (byPath) {
            for (Object watchers : byPath.values()) {
                hadAny |= ((Set<?>) watchers).removeIf(selected);
            }
            byPath.values().removeIf(Set.of()::equals);
        }
        return hadAny;
    }
}
