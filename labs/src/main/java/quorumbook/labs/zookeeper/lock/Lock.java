package quorumbook.labs.zookeeper.lock;

import java.util.List;
import quorumbook.labs.Check;
import quorumbook.labs.kit.Exercise;

/** A lock without the herd effect. Eight copies of the learner's program queue for it while replies are lost and holders fail. */
public final class Lock extends Exercise {

    public Lock() {
        super(named("zookeeper/lock")
                .given(draw -> draw.word("locks", "/locks-"))
                .znode("$locks", "")
                .trial(LockScenario.COPIES, trial -> new LockScenario(trial).run()));
    }

    @Override
    public List<Check> checks() {
        return List.of(
                check(
                        "each-copy-queues",
                        "each copy of work has an ephemeral sequential znode in the queue",
                        e -> LockChecks.of(e).eachCopyQueues()),
                check(
                        "one-znode-after-a-lost-reply",
                        "a copy that got no reply to its create waits with one znode",
                        e -> LockChecks.of(e).oneZnodeAfterALostReply()),
                check(
                        "one-holder-at-a-time",
                        "one copy at a time holds the lock",
                        e -> LockChecks.of(e).oneHolderAtATime()),
                check(
                        "first-come-first-served",
                        "the copies get the lock in the order in which they came",
                        e -> LockChecks.of(e).firstComeFirstServed()),
                check(
                        "the-next-one-follows",
                        "each copy does its work, and the next one follows",
                        e -> LockChecks.of(e).theNextOneFollows()),
                check(
                        "one-is-woken-at-a-time",
                        "when a znode of the queue goes, only one copy is notified",
                        e -> new WatchChecks(LockChecks.of(e)).oneIsWokenAtATime()),
                check(
                        "stops-when-cut-off",
                        "a copy that has lost the lock does not go on with its work",
                        e -> LockChecks.of(e).stopsWhenCutOff()));
    }
}
