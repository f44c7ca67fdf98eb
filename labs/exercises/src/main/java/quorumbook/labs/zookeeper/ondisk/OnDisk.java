package quorumbook.labs.zookeeper.ondisk;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.Verb;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Note;
import quorumbook.labs.history.Znode;
import quorumbook.labs.kit.Actions;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.LastStep;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Prediction;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Subtree;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.observe.Settling;
import quorumbook.labs.workload.TreeWalk;

/** Point-in-time recovery: the learner reads a snapshot and a transaction log, and truncates the log before an accidental delete. */
public final class OnDisk extends Exercise {
    private static final Question<Long> IN_SNAPSHOT = new Question<>(
            "in-snapshot",
            "How many orders are in the newest snapshot that zk1 wrote before the accident?",
            AnswerType.number());
    private static final Note<Boolean> SERVER_IS_RUNNING = Note.flag("zk1 runs");

    public OnDisk() {
        super(named("zookeeper/on-disk")
                .on(Ensemble.standalone().stopped(), Capability.KILL)
                .given(draw -> draw.word("orders", "/orders-"))
                .setUp(bench -> new Accident(bench).stage())
                .asks(IN_SNAPSHOT)
                .inspect(OnDisk::inspect));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(4, "accident-was-undone", "earlier-writes-were-kept")
                .shares(2, "snapshot-was-read")
                .lastStep(LastStep::startServers, "accident-was-undone")
                .part("accident-was-undone", OnDisk::mostOrdersAreBack)
                .part("earlier-writes-were-kept", OnDisk::mostOrdersAreBack));
    }

    /** Whether more than half of the orders are restored, which means that the log was truncated close to the right transaction. */
    private static boolean mostOrdersAreBack(Evidence evidence) {
        List<Znode> orders = treeBeforeAccident(evidence).children();
        List<Znode> now = evidence.since(SERVER_IS_RUNNING).tree().children();
        return 2 * orders.stream().filter(now::contains).count() > orders.size();
    }

    private static List<Event> inspect(Bench bench) throws Exception {
        Settling.await(bench.cluster(), Duration.ofSeconds(45));
        if (bench.cluster().condition(Accident.SERVER) != Condition.RUNNING) {
            return List.of(SERVER_IS_RUNNING.event(bench.clock().instant(), false));
        }
        // Use a new client: a server restored to an earlier zxid refuses the client of an earlier check, which has seen
        // a later zxid.
        try (ZooKeeper client = new ZooKeeper(bench.cluster().connectString(), 10_000, event -> {})) {
            return List.of(
                    SERVER_IS_RUNNING.event(bench.clock().instant(), true),
                    TreeWalk.see(client, bench.given().value("orders"), bench.clock()));
        }
    }

    @Override
    public Optional<String> reasonToReset(History history, Optional<Observation> settled) {
        return Evidence.of(history)
                .actions()
                .first()
                .filter(first -> Actions.verb(first) == Verb.STARTED)
                .map(any -> "zk1 was started with the whole log, so its new snapshot contains the accident.");
    }

    @Override
    public boolean canBeAnsweredAgain(String question) {
        return true;
    }

    @Override
    public List<Check> checks() {
        String undone = "accident-was-undone";
        return List.of(
                check("snapshot-was-read", "you counted the orders in the snapshot", OnDisk::snapshotWasRead),
                check(undone, "zk1 runs, and no delete of the accident is left", OnDisk::accidentWasUndone)
                        .onFailure("The deleted orders have not been restored from the server's files.")
                        .onFailure("zk1 runs with the recovered orders", "zk1 is not running."),
                check(
                                "earlier-writes-were-kept",
                                "the orders are exactly as before the accident",
                                OnDisk::earlierWritesWereKept)
                        .onFailure("The znodes differ from their state before the accident.")
                        .after(undone));
    }

    private static Subtree treeBeforeAccident(Evidence evidence) {
        require(evidence.has(Accident.BEGUN), "the lab has not recorded the accident");
        Subtree tree = evidence.before(Accident.BEGUN).tree();
        require(!tree.children().isEmpty(), "the lab has not recorded the orders");
        return tree;
    }

    private static Verdict snapshotWasRead(Evidence evidence) {
        Prediction<Long> answer = IN_SNAPSHOT.answer(evidence);
        return answer.value().equals(evidence.get(Accident.IN_SNAPSHOT))
                ? answer.right()
                : answer.wrong()
                        .actual("the snapshot has a different number of orders; later changes are only in the log");
    }

    /** Checks the oldest order, because the accident deleted it first. The snapshot contains that order too. */
    private static Verdict accidentWasUndone(Evidence evidence) {
        if (!evidence.get(SERVER_IS_RUNNING)) {
            return evidence.expected("zk1 runs with the recovered orders")
                    .see("ls zk1/version-2")
                    .at(SERVER_IS_RUNNING)
                    .actual("zk1 does not run; start it once its log is repaired");
        }
        Znode oldest = Collections.min(treeBeforeAccident(evidence).children(), Comparator.comparing(Znode::czxid));
        Optional<Znode> now = evidence.since(SERVER_IS_RUNNING).tree().find(oldest.path());
        Failure failure = evidence.expected("{0} is back, with cZxid {1}", oldest.path(), Message.hex(oldest.czxid()))
                .at(Event.TreeSeen.class);
        if (now.isEmpty()) {
            return failure.needsReset().actual("it is missing, also from the snapshot that zk1 wrote at its start");
        }
        return now.get().czxid() == oldest.czxid()
                ? pass("{0} is back", oldest.path())
                : failure.needsReset()
                        .actual(
                                "it was created again, with cZxid {0}",
                                Message.hex(now.get().czxid()));
    }

    private static Verdict earlierWritesWereKept(Evidence evidence) {
        Subtree before = treeBeforeAccident(evidence);
        Subtree now = evidence.since(SERVER_IS_RUNNING).tree();
        List<String> different = Stream.concat(before.descendants().stream(), now.descendants().stream())
                .filter(order -> !before.find(order.path()).equals(now.find(order.path())))
                .map(before::name)
                .distinct()
                .toList();
        if (different.isEmpty() && !before.find(before.root()).equals(now.find(now.root()))) {
            return evidence.expected("{0} itself has its versions and zxids", now.root())
                    .see("zk stat {0}", now.root())
                    .at(now.event())
                    .needsReset()
                    .actual("a write after the recovery has changed them");
        }
        return different.isEmpty()
                ? pass(
                        "all {0} orders have their data, versions and zxids",
                        before.children().size())
                : evidence.expected("every create, update and delete of the application is kept")
                        .see("zk ls {0}", now.root())
                        .at(now.event())
                        .needsReset()
                        .actual("these orders differ: {0}", different);
    }
}
