package quorumbook.labs.zookeeper.membership;

import java.util.Map;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.Polling;

/** The judges for histories that the scripted trial of revision 1 has stored. */
final class Revision1 {
    private Revision1() {}

    static Map<String, Judge> judges() {
        return Map.of(
                "members-are-listed",
                Checks.callable(Membership.SIGNATURES, Checks.completes("two members have joined")),
                "leaving-is-seen",
                Checks.completes("a member leaves while the group is being read"),
                "rejoins-after-expiry",
                Checks.completes("a member's session has expired"),
                "observer-does-not-poll",
                evidence -> Polling.isAbsent(evidence.phase("nothing changes")));
    }
}
