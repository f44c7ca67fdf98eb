package quorumbook.labs.zookeeper.nodekinds;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.TreeChecks;
import quorumbook.labs.kit.Znodes;
import quorumbook.labs.observe.Stored;
import quorumbook.labs.probe.SessionProbe;
import quorumbook.labs.workload.TreeWalk;
import quorumbook.labs.workload.WatchQueue;

/**
 * Teaches the four kinds of znode, and how a parent numbers its sequential children. The exercise watches the parent from the start, so it
 * also sees znodes that are deleted before the check. The parent's cversion shows whether the watch missed a creation.
 */
public final class NodeKinds extends Exercise {
    static final Note<Long> PARENT_CZXID = Note.number("parent-czxid");

    /** The zxid that ended a session. There is one note per session id, in hexadecimal. */
    static final Note<Long> SESSION_END = Note.number("end of session ");

    private static final AnswerType<Long> SUFFIX = AnswerType.of("a number such as 7 or 5+2", "42", NodeKinds::suffix)
            .matching("\\d{1,10}(\\s*\\+\\s*\\d{1,10})*");
    static final Question<Long> AFTER_DELETE = new Question<>(
            "after-delete", "The last sequential znode was deleted. Which number does the next one get?", SUFFIX);
    static final Question<Long> AFTER_PLAIN = new Question<>(
            "after-plain",
            "A plain znode was created meanwhile. Which number does the next sequential one get?",
            SUFFIX);
    static final Question<Set<Siblings.Kind>> LEFT_AFTER_CLOSE = new Question<>(
            "left-after-close",
            "Which kinds of the four are left once their session is closed?",
            AnswerType.of(
                            "some of persistent, persistent-sequential, ephemeral, ephemeral-sequential",
                            "persistent ephemeral-sequential",
                            NodeKinds::kinds)
                    .matching("none|((persistent|ephemeral)(-sequential)?([ ,]+|$))+"));

    public NodeKinds() {
        super(named("zookeeper/node-kinds")
                .revision(2)
                .given(draw -> draw.word("parent", "/kinds-")
                        .word("play", "/play-")
                        .number("created", 4, 12)
                        .put("last", "task-" + Siblings.suffix(draw.soFar().number("created") - 1)))
                .asks(AFTER_DELETE, AFTER_PLAIN, LEFT_AFTER_CLOSE)
                .znode("$parent", "", PARENT_CZXID)
                .setUp(NodeKinds::createAndDeleteChildren)
                .inspectTree(NodeKinds::inspect));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        Judge predicted = KindChecks::persistentKindsWerePredicted;
        return Optional.of(new PartialCredit()
                .shares(4, "deleted-numbers-are-not-reused", "plain-znodes-are-counted", "you-foretold-what-stays")
                .shares(3, "four-kinds-at-once", "ephemerals-left-with-their-session")
                .independent("ephemerals-had-one-session", "persistent-ones-stayed", "you-foretold-what-stays")
                .onlyWith("persistent-ones-stayed", "four-kinds-at-once", "ephemerals-had-one-session")
                .parts(
                        "four-kinds-at-once",
                        List.of(Siblings.Kind.values()),
                        (e, kind) -> KindChecks.atTheEnd(e).has(kind))
                .excused(
                        "four-kinds-at-once",
                        e -> !KindChecks.isAnsweredBeforeClose(e)
                                && Stream.of(Siblings.Kind.values()).allMatch(KindChecks.atTheEnd(e)::has))
                .ifSkipped(
                        "ephemerals-had-one-session",
                        e -> KindChecks.atTheEnd(e).oneSession())
                .ifSkipped(
                        "ephemerals-left-with-their-session",
                        e -> KindChecks.atTheEnd(e).ephemeralsDeletedWithSession())
                .ifSkipped(
                        "persistent-ones-stayed",
                        PartialCredit.when(e ->
                                        KindChecks.PERSISTENT_KINDS.stream().anyMatch(KindChecks.atTheEnd(e)::has))
                                .and(e -> KindChecks.atTheEnd(e).persistentZnodesRemain()))
                .ifSkipped("you-foretold-what-stays", predicted)
                .excused("you-foretold-what-stays", predicted::passes));
    }

    /** Reads 7, 0000000007, 5+2 and task-0000000007. The possessive quantifier keeps a long sum from overflowing the stack. */
    private static Optional<Long> suffix(String answer) {
        if (answer.matches("\\d{1,10}(?:\\s*\\+\\s*\\d{1,10})*+")) {
            return Optional.of(Stream.of(answer.split("\\+"))
                    .map(String::strip)
                    .mapToLong(Long::parseLong)
                    .sum());
        }
        return answer.matches("\\S*\\d{10}")
                ? Optional.of(Long.parseLong(answer.substring(answer.length() - 10)))
                : Optional.empty();
    }

    private static Optional<Set<Siblings.Kind>> kinds(String answer) {
        List<String> words = new ArrayList<>(AnswerType.words(answer.replace('_', '-')));
        Set<Siblings.Kind> kinds = EnumSet.allOf(Siblings.Kind.class);
        kinds.removeIf(kind -> !words.contains(kind.toString()));
        boolean readable = !words.isEmpty()
                && words.stream()
                        .allMatch(word -> word.matches("none|and")
                                || kinds.stream()
                                        .anyMatch(kind -> kind.toString().equals(word)));
        return readable ? Optional.of(kinds) : Optional.empty();
    }

    /**
     * Creates and deletes children, alternately non-sequential and sequential, and then watches the parent. The last child is sequential.
     * The deletes fail if the server assigns unexpected numbers.
     */
    private static void createAndDeleteChildren(Bench bench) throws KeeperException, InterruptedException {
        String parent = bench.given().value("parent");
        int created = bench.given().number("created");
        List<Op> operations = new ArrayList<>();
        for (int number = 0; number < created; number++) {
            boolean sequential = (created - number) % 2 == 1;
            String path = parent + (sequential ? "/task-" : "/draft-" + number);
            operations.add(Op.create(
                    path,
                    new byte[0],
                    ZooDefs.Ids.OPEN_ACL_UNSAFE,
                    sequential ? CreateMode.PERSISTENT_SEQUENTIAL : CreateMode.PERSISTENT));
            operations.add(Op.delete(sequential ? path + Siblings.suffix(number) : path, -1));
        }
        bench.zooKeeper().multi(operations);
        ZooKeeper client = bench.zooKeeper();
        client.addWatch(parent, event -> Znodes.recordChange(bench, event), AddWatchMode.PERSISTENT_RECURSIVE);
        // Remove the watch at the end, because the next attempt reuses this client. The request is asynchronous: the
        // server may be down.
        bench.runInBackground(() ->
                client.removeAllWatches(parent, Watcher.WatcherType.Any, true, (code, path, context) -> {}, null));
    }

    @Override
    public Map<String, String> situation(Bench bench, String question) throws KeeperException, InterruptedException {
        return Siblings.situation(TreeWalk.see(bench.zooKeeper(), bench.given().value("parent"), bench.clock()));
    }

    private static List<Event> inspect(Bench bench) throws KeeperException, InterruptedException {
        List<Event> events = new ArrayList<>(List.of(
                TreeWalk.see(bench.zooKeeper(), bench.given().value("parent"), bench.clock()),
                SessionProbe.alive(bench.cluster(), bench.clock())));
        // Wait for pending watch events, so that all changes up to the read of the tree are recorded.
        WatchQueue.drain(bench.zooKeeper());
        // Sessions that ended before the parent was created belong to earlier attempts on the same server.
        long created = PARENT_CZXID.in(bench.history()).orElseThrow();
        Stored.on(bench.cluster(), NodeId.zk(1)).sessionEnds().stream()
                .filter(end -> end.zxid().bits() > created)
                .forEach(end -> events.add(SESSION_END
                        .of(Message.hex(end.session()))
                        .event(bench.clock().instant(), end.zxid().bits())));
        return events;
    }

    @Override
    public boolean canBeAnsweredAgain(String question) {
        return true;
    }

    @Override
    public List<Check> checks() {
        String parentKeptCheckId = "parent-was-kept";
        String fourKindsCheckId = "four-kinds-at-once";
        String createChildAdvice = "Create a sequential child next, so that the check can judge your answer.";
        String oneSessionCheckId = "ephemerals-had-one-session";
        return List.of(
                safety(
                                parentKeptCheckId,
                                "the parent is still the one that the lab created",
                                TreeChecks.kept("$parent", PARENT_CZXID))
                        .onFailure("The parent that the lab created was deleted."),
                check(
                                "deleted-numbers-are-not-reused",
                                "you predicted the number that follows a deleted one",
                                SuffixChecks::afterDelete)
                        .onFailure("The steps before or after your answer differ from the task.")
                        .onFailure(SuffixChecks.NOTHING_CREATED_YET, createChildAdvice)
                        .onFailure(SuffixChecks.NUMBERED_BY_HAND, "You numbered a znode by hand.")
                        .onFailure("{0} was still there then", "You answered before you had deleted the newest znode.")
                        .onFailure(
                                "the last one then was {0}, which is not sequential",
                                "The last znode before your answer was not sequential.")
                        .after(parentKeptCheckId),
                check(
                                "plain-znodes-are-counted",
                                "you predicted the number that follows a plain znode",
                                SuffixChecks::afterPlain)
                        .onFailure("The steps before or after your answer differ from the task.")
                        .onFailure(SuffixChecks.NOTHING_CREATED_YET, createChildAdvice)
                        .onFailure(
                                "the last one then was {0}, a sequential one",
                                "The last znode before your answer was sequential.")
                        .onFailure(SuffixChecks.NUMBERED_BY_HAND, "You numbered a znode by hand.")
                        .after(parentKeptCheckId),
                check(
                                fourKindsCheckId,
                                "all four kinds were there at the same moment",
                                e -> KindChecks.of(e).fourKindsAtOnce())
                        .onFailure("Not all four kinds of znode existed when you answered.")
                        .after(parentKeptCheckId),
                check(
                                oneSessionCheckId,
                                "both ephemeral znodes belonged to one session",
                                e -> KindChecks.of(e).oneSession())
                        .onFailure("The ephemeral znodes did not belong to one session.")
                        .after(fourKindsCheckId),
                check(
                                "ephemerals-left-with-their-session",
                                "the ephemeral znodes left with their session, not before it",
                                e -> KindChecks.of(e).ephemeralsDeletedWithSession())
                        .onFailure("The ephemeral znodes were deleted while their session was alive.")
                        .onFailure(
                                "session {0} has ended",
                                "The session of the ephemeral znodes is still open. Close it next.")
                        .after(oneSessionCheckId),
                check(
                                "persistent-ones-stayed",
                                "the persistent znodes are still there",
                                e -> KindChecks.of(e).persistentZnodesRemain())
                        .onFailure("A persistent znode was deleted.")
                        .after(fourKindsCheckId),
                check(
                                "you-foretold-what-stays",
                                "you predicted which kinds stay",
                                e -> KindChecks.of(e).prediction())
                        .after(fourKindsCheckId));
    }
}
