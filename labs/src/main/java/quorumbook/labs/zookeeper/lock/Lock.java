package quorumbook.labs.zookeeper.lock;

import java.util.List;
import quorumbook.labs.Check;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Search;

/** A lock without the herd effect. Copies of the learner's program queue for it while replies are lost and holders fail. */
public final class Lock extends Exercise {
    static final String QUEUES = "each-copy-queues";
    static final String RECOVERS = "one-znode-after-a-lost-reply";
    static final String ONE_HOLDER = "one-holder-at-a-time";
    static final String IN_ORDER = "first-come-first-served";
    static final String FOLLOWS = "the-next-one-follows";
    static final String ONE_WOKEN = "one-is-woken-at-a-time";
    static final String STOPS = "stops-when-cut-off";

    private static final String JOIN = "two copies join the queue";
    private static final String TURNS = "copies take turns";
    private static final String LEAVE = "a predecessor leaves";
    private static final String LOST_CREATE = "a create or its reply is lost";
    private static final String IDLE = "the lock is held for a while";
    private static final String LOST_LOCK = "the holder loses the lock";

    public Lock() {
        super(named("zookeeper/lock")
                .revision(2)
                .given(draw -> draw.word("locks", "/locks-"))
                .znode("$locks", "")
                .search(
                        2,
                        Search.when(JOIN, LockScenarios::twoJoin),
                        Search.when(TURNS, LockScenarios::release, LockScenarios::longQueue),
                        Search.when(
                                        LEAVE,
                                        run -> LockScenarios.predecessorLeaves(run, 3),
                                        run -> LockScenarios.predecessorLeaves(run, 0))
                                .budget(18),
                        Search.when(
                                        LOST_CREATE,
                                        LockScenarios::lostCreateInAQueue,
                                        LockScenarios::lostCreateAlone,
                                        LockScenarios::slowReconnect)
                                .budget(15),
                        Search.when(IDLE, LockScenarios::idle).startedEarly(),
                        Search.when(
                                        LOST_LOCK,
                                        LockScenarios::holderIsCutOff,
                                        LockScenarios::holderLosesItsZnode,
                                        LockScenarios::secondHolderExpires)
                                .startedEarly()));
    }

    @Override
    public List<Check> checks() {
        return List.of(
                check(
                        QUEUES,
                        "each copy of work has an ephemeral sequential znode in the queue",
                        Checks.callable("work(String lock)", Checks.completes(JOIN))),
                check(
                        RECOVERS,
                        "a copy that got no reply to its create waits with one znode",
                        Checks.completes(LOST_CREATE)),
                check(ONE_HOLDER, "one copy at a time holds the lock", Checks.testedIn(TURNS, LEAVE)),
                check(IN_ORDER, "the copies get the lock in the order in which they came", Checks.testedIn(TURNS)),
                check(FOLLOWS, "each copy does its work, and the next one follows", Checks.completes(LEAVE)),
                check(
                        ONE_WOKEN,
                        "when a znode of the queue goes, only one copy is notified",
                        Checks.completes(TURNS, IDLE)),
                check(
                        STOPS,
                        "a copy that has lost the lock does not go on with its work",
                        Checks.completes(LOST_LOCK)));
    }
}
