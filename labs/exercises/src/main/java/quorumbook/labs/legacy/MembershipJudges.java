package quorumbook.labs.legacy;

import java.util.Map;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.Polling;

/** Judges stored histories of revision 1 of the exercise {@code zookeeper/membership}. */
@SuppressWarnings("deprecation") // This judge must not change, so it keeps using deprecated API.
final class MembershipJudges {
    private MembershipJudges() {}

    static Map<String, Judge> judges() {
        return Map.of(
                "members-are-listed",
                Checks.callable(
                        "join(String group, String name), setStatus(String status), leave() and watchGroup(String group)",
                        Checks.completes("two members have joined")),
                "leaving-is-seen",
                Checks.completes("a member leaves while the group is being read"),
                "rejoins-after-expiry",
                Checks.completes("a member's session has expired"),
                "observer-does-not-poll",
                evidence -> Polling.isAbsent(evidence.phase("nothing changes")));
    }
}
