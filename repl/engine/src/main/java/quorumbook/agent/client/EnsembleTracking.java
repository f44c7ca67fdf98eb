package quorumbook.agent.client;

import java.util.List;
import java.util.Properties;
import quorumbook.agent.worker.Workers;

/**
 * Curator replaces its connect string with the addresses in {@code /zookeeper/config}. These bypass a worker's proxy, and cannot be
 * reached from a sandbox or from outside the servers' containers. So Curator gets them only if the lab has handed out one of them itself.
 */
final class EnsembleTracking {
    private EnsembleTracking() {}

    /** @param config the object that Curator logs and then uses; it ignores an empty one */
    static void hideInternalAddresses(Properties config) {
        List<String> given = List.of(Workers.environment().connectString().split(","));
        boolean listsAGivenAddress = config.values().stream()
                .map(Object::toString)
                .map(server -> server.substring(server.indexOf(';') + 1))
                .anyMatch(given::contains);
        if (!listsAGivenAddress) {
            config.clear();
        }
    }
}
