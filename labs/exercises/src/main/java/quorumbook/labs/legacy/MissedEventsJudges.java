package quorumbook.labs.legacy;

import java.util.Map;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.Polling;

/** Judges stored histories of revision 1 of the exercise {@code zookeeper/missed-events}. */
@SuppressWarnings("deprecation") // This judge must not change, so it keeps using deprecated API.
final class MissedEventsJudges {
    private MissedEventsJudges() {}

    static Map<String, Judge> judges() {
        return Map.of(
                "mirror-follows-changes",
                Checks.callable(
                        "mirror(String path)",
                        Checks.completes("children change", "a child is deleted between two reads")),
                "mirror-catches-up",
                Checks.completes("children change during a disconnection", "a read is lost"),
                "mirror-survives-expiry",
                Checks.completes("children change while the session expires"),
                "mirror-does-not-poll",
                evidence -> Polling.isAbsent(evidence.phase("nothing changes")));
    }
}
