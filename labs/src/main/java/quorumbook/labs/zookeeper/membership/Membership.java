package quorumbook.labs.zookeeper.membership;

import java.util.List;
import quorumbook.labs.Check;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Search;

/** Cluster management: who is in the group, and in which state. */
public final class Membership extends Exercise {
    static final String SIGNATURES =
            "join(String group, String name), setStatus(String status), leave() and watchGroup(String group)";
    static final String STATUS_IS_SEEN = "status-changes-are-seen";
    static final String LEAVING_IS_SEEN = "leaving-is-seen";
    static final String NO_POLLING = "observer-does-not-poll";

    private static final String JOIN = "members join";
    private static final String STATUS = "a member changes its status";
    private static final String LEAVE = "a member leaves";
    private static final String CRASH = "a member is killed";
    private static final String EXPIRY = "a member loses its connection or its session";
    private static final String IDLE = "nothing changes";

    public Membership() {
        super(named("zookeeper/membership")
                .revision(2)
                .given(draw -> draw.word("group", "/group-"))
                .znode("$group", "")
                .search(
                        3,
                        Search.when(JOIN, run -> new Group(run).joins()).budget(6),
                        Search.when(STATUS, run -> new Group(run).statusChanges())
                                .budget(12),
                        Search.when(
                                        LEAVE,
                                        run -> new Group(run).oldMemberLeaves(),
                                        run -> new Group(run).newMemberLeaves())
                                .budget(12),
                        Search.when(CRASH, run -> new Group(run).crash()),
                        Search.when(
                                        EXPIRY,
                                        run -> new Group(run).expiries(),
                                        run -> new Group(run).slowRejoin(),
                                        run -> new Group(run).shortDisconnection(),
                                        run -> new Group(run).expiryAfterLeaving(),
                                        run -> new Group(run).expiryBetweenReads())
                                .budget(6),
                        Search.when(IDLE, run -> new Group(run).nothingChanges())
                                .startedEarly()));
    }

    @Override
    public List<Check> checks() {
        String first = "members-are-listed";
        return List.of(
                check(
                        first,
                        "the observer lists each member that joins",
                        Checks.callable(SIGNATURES, Checks.completes(JOIN))),
                check(STATUS_IS_SEEN, "the observer sees each change of status", Checks.completes(STATUS))
                        .after(first),
                check(LEAVING_IS_SEEN, "a member that leaves is no longer listed", Checks.completes(LEAVE))
                        .after(first),
                check("a-crash-is-seen", "a member that is killed is no longer listed", Checks.completes(CRASH))
                        .after(first),
                check(
                                "rejoins-after-expiry",
                                "a member whose session has expired joins again with its last status",
                                Checks.completes(EXPIRY))
                        .after(first),
                check(NO_POLLING, "the observer waits for watches and does not poll", Checks.completes(IDLE))
                        .after(first));
    }
}
