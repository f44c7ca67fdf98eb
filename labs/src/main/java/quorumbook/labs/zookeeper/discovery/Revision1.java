package quorumbook.labs.zookeeper.discovery;

import java.util.Map;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.Polling;

/** The judges for histories that the scripted trial of revision 1 has stored. */
final class Revision1 {
    private Revision1() {}

    static Map<String, Judge> judges() {
        return Map.of("client-does-not-poll", evidence -> Polling.isAbsent(evidence.phase("nothing changes")));
    }
}
