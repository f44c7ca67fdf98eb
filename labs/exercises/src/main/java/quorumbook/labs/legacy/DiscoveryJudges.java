package quorumbook.labs.legacy;

import java.util.Map;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.Polling;

/** Judges stored histories of revision 1 of the exercise {@code zookeeper/discovery}. */
@SuppressWarnings("deprecation") // This judge must not change, so it keeps using deprecated API.
final class DiscoveryJudges {
    private DiscoveryJudges() {}

    static Map<String, Judge> judges() {
        return Map.of("client-does-not-poll", evidence -> Polling.isAbsent(evidence.phase("nothing changes")));
    }
}
