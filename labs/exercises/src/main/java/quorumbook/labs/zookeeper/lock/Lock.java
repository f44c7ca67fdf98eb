package quorumbook.labs.zookeeper.lock;

import java.util.Optional;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.ZooKeeperFaults;
import quorumbook.labs.search.Causes;

/** Teaches a lock that wakes one waiter at a time. Instances of the learner's program queue while replies are lost and holders fail. */
public final class Lock extends Exercise {
    private static final Claim QUEUES = Claim.of(
                    "each-copy-queues", "each instance of work has an ephemeral sequential znode in the queue")
            .calling("work(String lock)");
    static final Claim RECOVERS = Claim.of(
            "one-znode-after-a-lost-reply", "an instance that got no reply to its create waits with one znode");
    static final Claim ONE_HOLDER = Claim.of("one-holder-at-a-time", "one instance at a time holds the lock")
            .onFailure("An instance of your program took the lock before its turn.");
    static final Claim IN_ORDER = Claim.of(
                    "first-come-first-served", "the instances get the lock in the order in which they came")
            .onFailure("An instance of your program waited for one that came after it.");
    static final Claim NEXT_ACQUIRES =
            Claim.of("the-next-one-follows", "while no reply is lost, each instance works, and the next one follows");
    static final Claim ONE_WOKEN = Claim.of(
                    "one-is-woken-at-a-time", "when a znode of the queue goes, only one instance is notified")
            .onFailure("A waiting instance watched something other than its predecessor.");
    static final Claim STOPS =
            Claim.of("stops-when-cut-off", "an instance that has lost the lock does not go on with its work");

    public Lock() {
        super(withHeadlines(named("zookeeper/lock"))
                .revision(2)
                .given(draw -> draw.word("locks", "/locks-"))
                .znode("$locks", "")
                .program(2, QUEUES, RECOVERS, ONE_HOLDER, IN_ORDER, NEXT_ACQUIRES, ONE_WOKEN, STOPS)
                .independentSearches(
                        QUEUES.holdsWhen("two instances join the queue", LockScenarios::twoJoin),
                        ONE_WOKEN
                                .holdsWhen("instances take turns", LockScenarios::release, LockScenarios::longQueue)
                                .alsoTests(ONE_HOLDER, IN_ORDER),
                        NEXT_ACQUIRES
                                .holdsWhen("a watcher runs before a call returns", LockScenarios::watcherRunsFirst)
                                .budget(6)
                                .addedLater(),
                        NEXT_ACQUIRES
                                .holdsWhen(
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
                                .startedEarly(),
                        NEXT_ACQUIRES
                                .holdsInWalks(
                                        "faults and changes come in a random order",
                                        (run, walk) -> new LockWalk(run).play(walk))
                                .budget(6),
                        NEXT_ACQUIRES.holdsForOrdinaryData("the data is varied", LockScenarios::ordinaryQueue))
                .extended(ZooKeeperFaults.searches(LockScenarios::survivesFaults)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(7, ONE_WOKEN)
                .shares(3, RECOVERS, STOPS, NEXT_ACQUIRES)
                .shares(2, ONE_HOLDER));
    }

    private static Builder withHeadlines(Builder exercise) {
        return exercise.onFailure(
                        "{1} has an ephemeral sequential znode directly below the lock",
                        "An instance of your program has no ephemeral sequential znode in the queue.")
                .onFailure(
                        "{0} sends no requests until its watch fires",
                        "An instance of your program kept sending requests while it waited.")
                .onFailure(
                        "{1} has one znode, and watches its predecessor or acquires the lock",
                        "An instance is stuck in the queue.")
                .onFailure(Causes.IGNORED_EVENT, "An instance kept waiting after its watch had fired.")
                .onFailure(Causes.SECOND_CREATE, "After a lost reply, {1} created a second znode.")
                .onFailure("it has {0} znodes in the queue: {1}", "An instance has {0} znodes in the queue.")
                .onFailure("it has no znode in the queue", "An instance waits without a znode in the queue.")
                .onFailure("it watches only its own znode", "An instance waits for its own znode.")
                .onFailure("it waits for {0}, which has gone", "An instance waits for a znode that is already gone.")
                .onFailure(
                        "its znode is the first, but it has not reported acquired",
                        "An instance is the first in the queue, but did not take the lock.")
                .onFailure(
                        "it has no watch on its predecessor", "An instance waits without a watch on its predecessor.")
                .onFailure(
                        "it watches the lock itself, so a change wakes all instances",
                        "A waiting instance watched the whole queue.")
                .onFailure("its znode is persistent", "An instance joined the queue with a persistent znode.")
                .onFailure(
                        "its znode is {0}, without a sequence number from the server",
                        "An instance created a znode that is not sequential.")
                .onFailure(
                        "{0} waits for its turn and does its work",
                        "An instance of your program ended before it had done its work.")
                .onFailure(
                        "the call of {1} returns after released", "work did not return after it had reported released.")
                .onFailure(
                        "{1} deletes its znode after its work",
                        "An instance of your program left its znode in the queue.")
                .onFailure(
                        "{1} reports acquired, use, released",
                        "An instance did not report acquired, use and released, in that order.")
                .onFailure(
                        "the holder's znode stays until the holder has reported released",
                        "The holder's znode was gone before it had reported released.")
                .onFailure(
                        "{1} acquires the free lock, or throws an exception",
                        "work neither acquired the free lock nor threw an exception.")
                .onFailure(
                        "{0} does not acquire a lock that is held",
                        "An instance of your program took the lock before its turn.")
                .onFailure(
                        "the call of {1} ends once the server is back", "work neither returned nor threw an exception.")
                .onFailure(
                        "{1} leaves no znode in the queue, however its call ends",
                        "After a fault, {1} left its znode in the queue.")
                .onFailure("the call of {1} returns or throws", "work did not end after it had lost the lock.")
                .onFailure(
                        "{0} skips its work", "An instance of your program did its work after it had lost the lock.");
    }
}
