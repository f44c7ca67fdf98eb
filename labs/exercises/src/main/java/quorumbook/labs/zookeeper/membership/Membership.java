package quorumbook.labs.zookeeper.membership;

import java.util.Optional;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.ZooKeeperFaults;

/** Group membership: members register with a status, and a monitor reports the current members and their statuses. */
public final class Membership extends Exercise {
    private static final String STATUS = "a member changes its status";

    static final Claim LISTED = Claim.of(
                    "members-are-listed", "while nothing fails, the monitor lists each member that joins")
            .calling("join(String group, String name), setStatus(String status), leave() and watchGroup(String group)");
    static final Claim STATUS_IS_SEEN = Claim.of(
                    "status-changes-are-seen", "while nothing fails, the monitor sees each change of status")
            .after(LISTED);
    static final Claim LEAVING_IS_SEEN = Claim.of("leaving-is-seen", "a member that leaves is no longer listed")
            .after(LISTED);
    private static final Claim CRASH_IS_SEEN = Claim.of(
                    "a-crash-is-seen", "a member that is killed is no longer listed")
            .after(LISTED);
    static final Claim REJOINS = Claim.of(
                    "rejoins-after-expiry", "a member whose session has expired joins again with its last status")
            .after(LISTED);
    static final Claim NO_POLLING = Claim.of(
                    "observer-does-not-poll", "the monitor waits for watches and does not poll")
            .after(LISTED);

    public Membership() {
        super(named("zookeeper/membership")
                .revision(2)
                .given(draw -> draw.word("group", "/group-"))
                .znode("$group", "")
                .program(3, LISTED, STATUS_IS_SEEN, LEAVING_IS_SEEN, CRASH_IS_SEEN, REJOINS, NO_POLLING)
                .independentSearches(
                        LISTED.holdsWhen("members join", run -> new GroupScenarios(run).joins())
                                .budget(6),
                        STATUS_IS_SEEN
                                .holdsWhen(STATUS, run -> new GroupScenarios(run).statusChanges())
                                .budget(12),
                        LEAVING_IS_SEEN
                                .holdsWhen(
                                        "a member leaves",
                                        run -> new GroupScenarios(run).oldMemberLeaves(),
                                        run -> new GroupScenarios(run).newMemberLeaves())
                                .budget(12),
                        CRASH_IS_SEEN.holdsWhen("a member is killed", run -> new GroupScenarios(run).crash()),
                        REJOINS.holdsWhen(
                                        "a member loses its connection or its session",
                                        run -> new GroupScenarios(run).expiries(),
                                        run -> new GroupScenarios(run).slowRejoin(),
                                        run -> new GroupScenarios(run).shortDisconnection(),
                                        run -> new GroupScenarios(run).expiryAfterLeaving(),
                                        run -> new GroupScenarios(run).expiryBetweenReads())
                                .budget(6),
                        NO_POLLING
                                .holdsWhen("nothing changes", run -> new GroupScenarios(run).nothingChanges())
                                .startedEarly(),
                        REJOINS.holdsWhen(
                                        "the old znode outlives Expired", run -> new GroupScenarios(run).earlyExpiry())
                                .budget(6)
                                .addedLater(),
                        STATUS_IS_SEEN
                                .holdsInWalks(
                                        "faults and changes come in a random order",
                                        (run, walk) -> new GroupScenarios(run).walk(walk))
                                .budget(6),
                        STATUS_IS_SEEN.holdsForOrdinaryData("the data is varied", GroupScenarios::ordinaryMembers))
                .extended(ZooKeeperFaults.searches(
                        (run, faults) -> new GroupScenarios(run).memberSurvives(faults),
                        (run, faults) -> new GroupScenarios(run).monitorSurvives(faults)))
                .onFailure(
                        "{1} has a znode in its new session", "A member had no znode after its old session had ended.")
                .onFailure(
                        "the last report(\"members\", …)",
                        "The reported members or their statuses were not the expected ones.")
                .onFailure(
                        "it joins again with its last status, as {0}",
                        "A member joined again with an outdated status."));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit().shares(3, CRASH_IS_SEEN).shares(2, STATUS_IS_SEEN, REJOINS));
    }
}
