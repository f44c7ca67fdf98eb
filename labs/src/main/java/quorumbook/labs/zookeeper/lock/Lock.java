package quorumbook.labs.zookeeper.lock;

import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Exercise;

/** A lock without the herd effect. Copies of the learner's program queue for it while replies are lost and holders fail. */
public final class Lock extends Exercise {
    private static final Claim QUEUES = Claim.of(
                    "each-copy-queues", "each copy of work has an ephemeral sequential znode in the queue")
            .calling("work(String lock)");
    static final Claim RECOVERS =
            Claim.of("one-znode-after-a-lost-reply", "a copy that got no reply to its create waits with one znode");
    static final Claim ONE_HOLDER = Claim.of("one-holder-at-a-time", "one copy at a time holds the lock");
    static final Claim IN_ORDER =
            Claim.of("first-come-first-served", "the copies get the lock in the order in which they came");
    static final Claim FOLLOWS = Claim.of("the-next-one-follows", "each copy does its work, and the next one follows");
    static final Claim ONE_WOKEN =
            Claim.of("one-is-woken-at-a-time", "when a znode of the queue goes, only one copy is notified");
    private static final Claim STOPS =
            Claim.of("stops-when-cut-off", "a copy that has lost the lock does not go on with its work");

    public Lock() {
        super(named("zookeeper/lock")
                .revision(2)
                .given(draw -> draw.word("locks", "/locks-"))
                .znode("$locks", "")
                .program(2, QUEUES, RECOVERS, ONE_HOLDER, IN_ORDER, FOLLOWS, ONE_WOKEN, STOPS)
                .independentSearches(
                        QUEUES.holdsWhen("two copies join the queue", LockScenarios::twoJoin),
                        ONE_WOKEN
                                .holdsWhen("copies take turns", LockScenarios::release, LockScenarios::longQueue)
                                .alsoTests(ONE_HOLDER, IN_ORDER),
                        FOLLOWS.holdsWhen(
                                        "a predecessor leaves",
                                        run -> LockScenarios.predecessorLeaves(run, 3),
                                        run -> LockScenarios.predecessorLeaves(run, 0))
                                .alsoTests(ONE_HOLDER)
                                .budget(18),
                        RECOVERS.holdsWhen(
                                        "a create or its reply is lost",
                                        LockScenarios::lostCreateInAQueue,
                                        LockScenarios::lostCreateAlone,
                                        LockScenarios::slowReconnect)
                                .budget(15),
                        ONE_WOKEN
                                .holdsWhen("the lock is held for a while", LockScenarios::idle)
                                .startedEarly(),
                        STOPS.holdsWhen(
                                        "the holder loses the lock",
                                        LockScenarios::holderIsCutOff,
                                        LockScenarios::holderLosesItsZnode,
                                        LockScenarios::secondHolderExpires)
                                .startedEarly()));
    }
}
