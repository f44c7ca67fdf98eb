package quorumbook.labs.zookeeper.containersandttl;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.stopWith;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Subtree;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Znodes;
import quorumbook.labs.observe.Stored;
import quorumbook.labs.observe.TreeChange;
import quorumbook.labs.observe.TreeChange.Kind;
import quorumbook.labs.observe.Zxid;
import quorumbook.labs.workload.TreeWalk;

/** Teaches the znodes that the server deletes: containers once they are empty, and TTL znodes once they are idle. */
public final class ContainersAndTtl extends Exercise {
    private static final Question<Boolean> UNUSED_CONTAINER = new Question<>(
            "unused-container", "A container never gets a child. Does the server delete it?", AnswerType.yesOrNo());
    private static final Question<Boolean> READ_OFTEN = new Question<>(
            "read-often",
            "A TTL znode is read all the time, but never set. Does the server delete it?",
            AnswerType.yesOrNo());
    private static final Question<Boolean> WITH_CHILD = new Question<>(
            "with-a-child",
            "A TTL znode has a child when its time is up. Does the server delete it?",
            AnswerType.yesOrNo());

    private static final Note<Long> ROOT_CZXID = Note.number("czxid of the application");
    /** Whether the server deleted one of the trial's znodes. There is one note per question id, which is also the znode's name. */
    private static final Note<Boolean> DELETED = Note.flag("the server deleted ");
    /** CREATION records how a znode was last created, and END how it was then deleted. Each note is absent if that has not happened. */
    private static final Note<Kind> CREATION = Note.choice("creation of ", Kind.class);

    private static final Note<Kind> END = Note.choice("end of ", Kind.class);
    private static final Note<Long> TTL = Note.number("ttl of ");

    /** Longer than any TTL that the learner can be given, so that the learner's znode expires before the trial's znode. */
    private static final long TRIAL_TTL_MILLIS = 2_000;

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    public ContainersAndTtl() {
        super(named("zookeeper/containers-and-ttl")
                .given(draw -> draw.word("app", "/app-").word("play", "/play-").number("ttl", 1_000, 1_900))
                .asks(UNUSED_CONTAINER, READ_OFTEN, WITH_CHILD)
                .znode("$play", "")
                .znode("$app", "", ROOT_CZXID)
                .experiment(trial -> {
                    awaitCleanUp(trial);
                    readLog(trial);
                }));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(3, "unused-container-was-predicted", "reads-were-predicted", "child-was-predicted")
                .shares(3, "jobs-is-a-container", "server-deleted-jobs", "token-has-its-ttl")
                .shares(2, "server-deleted-token")
                .independent("server-deleted-jobs", "server-deleted-token"));
    }

    private static void awaitCleanUp(Trial trial) throws Exception {
        trial.phase("the server cleans up");
        Bench bench = trial.bench();
        String root = trial.freshZnode("play");
        Znodes.create(bench, root + "/" + UNUSED_CONTAINER.id(), "", CreateMode.CONTAINER);
        // Use one transaction, or the parent could expire before its child is created.
        bench.zooKeeper()
                .multi(List.of(
                        withTtl(root + "/" + WITH_CHILD.id(), 1),
                        Op.create(
                                root + "/" + WITH_CHILD.id() + "/child",
                                new byte[0],
                                ZooDefs.Ids.OPEN_ACL_UNSAFE,
                                CreateMode.PERSISTENT),
                        withTtl(root + "/" + READ_OFTEN.id(), TRIAL_TTL_MILLIS)));
        readUntilDeleted(bench, root + "/" + READ_OFTEN.id());
        // The server deletes expired znodes in periodic passes. Once it deletes a znode created now, the previous pass
        // is complete.
        bench.zooKeeper().multi(List.of(withTtl(root + "/later", 1)));
        readUntilDeleted(bench, root + "/later");
        Subtree remainingTree = trial.inspect(root);
        for (Question<?> question : List.of(UNUSED_CONTAINER, READ_OFTEN, WITH_CHILD)) {
            trial.note(
                    DELETED.of(question.id()),
                    remainingTree.find(root + "/" + question.id()).isEmpty());
        }
    }

    private static Op withTtl(String path, long millis) {
        return Op.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_WITH_TTL, millis);
    }

    private static void readUntilDeleted(Bench bench, String path) throws InterruptedException {
        ZooKeeper client = bench.zooKeeper();
        if (!Eventually.holds(TIMEOUT, () -> TreeWalk.read(client, path).isEmpty())) {
            throw new ClusterException(
                    Message.of("The server has not cleaned up for {0} s. Is the machine busy?", TIMEOUT.toSeconds()));
        }
    }

    private static void readLog(Trial trial) {
        Zxid start = Zxid.of(ROOT_CZXID.in(trial.bench().history()).orElseThrow());
        Stored stored = Stored.on(trial.cluster(), NodeId.zk(1));
        if (stored.changesOf(trial.given("app"), Zxid.of(0)).stream()
                .noneMatch(change -> change.zxid().equals(start))) {
            throw new ClusterException(
                    "The server's transaction log cannot be read from the start of this attempt. /reset begins a new one.");
        }
        for (String name : List.of("jobs", "token")) {
            List<TreeChange> changes = stored.changesOf(trial.given("app") + "/" + name, start);
            changes.stream()
                    .filter(change -> !change.isDeletion())
                    .reduce((earlier, later) -> later)
                    .ifPresent(creation -> {
                        trial.note(CREATION.of(name), creation.kind());
                        trial.note(TTL.of(name), creation.ttlMillis());
                    });
            changes.stream()
                    .reduce((earlier, later) -> later)
                    .filter(TreeChange::isDeletion)
                    .ifPresent(end -> trial.note(END.of(name), end.kind()));
        }
    }

    @Override
    public List<Check> checks() {
        return List.of(
                check(
                        "unused-container-was-predicted",
                        "you predicted the fate of an unused container",
                        e -> predicted(e, UNUSED_CONTAINER, "a container goes only after it has had a child")),
                check(
                        "reads-were-predicted",
                        "you predicted the fate of a TTL znode that is only read",
                        e -> predicted(e, READ_OFTEN, "only a set restarts the time")),
                check(
                        "child-was-predicted",
                        "you predicted the fate of a TTL znode with a child",
                        e -> predicted(e, WITH_CHILD, "the server never deletes a znode that has children")),
                check(
                                "jobs-is-a-container",
                                "jobs was created as a container",
                                e -> created(e, "jobs", Kind.CREATED_CONTAINER, 0))
                        .onFailure("The znode jobs was not created as a container."),
                check(
                                "server-deleted-jobs",
                                "the server deleted jobs",
                                e -> deleted(e, "jobs", "it has a child, or has never had one"))
                        .onFailure("The server has not deleted jobs by itself.")
                        .after("jobs-is-a-container"),
                check(
                                "token-has-its-ttl",
                                "token was created with the given TTL",
                                e -> created(e, "token", Kind.CREATED_WITH_TTL, Long.parseLong(e.given("ttl"))))
                        .onFailure("The znode token was not created with the given TTL."),
                check(
                                "server-deleted-token",
                                "the server deleted token",
                                e -> deleted(e, "token", "it has a child, or something keeps setting it"))
                        .onFailure("The server has not deleted token by itself.")
                        .after("token-has-its-ttl"));
    }

    private static Verdict predicted(Evidence evidence, Question<Boolean> question, String why) {
        boolean deleted = evidence.lastTrial().get(DELETED.of(question.id()));
        return question.answer(evidence)
                .compare(deleted, deleted ? "the server deleted it: {0}" : "it stayed: {0}", why);
    }

    private static Verdict created(Evidence evidence, String name, Kind kind, long ttl) {
        Evidence trial = evidence.phase("the server cleans up");
        String path = trial.given("app") + "/" + name;
        String wanted = describe(kind, ttl);
        String actual = trial.find(CREATION.of(name))
                .map(found -> describe(found, trial.get(TTL.of(name))))
                .orElse("never created");
        return actual.equals(wanted)
                ? pass("{0} was {1}", path, actual)
                : trial.expected("{0} was {1}", path, wanted).see("/hint").actual("it was {0}", actual);
    }

    private static String describe(Kind creation, long ttl) {
        return switch (creation) {
            case CREATED_CONTAINER -> "created as a container";
            case CREATED_WITH_TTL -> Message.of("created with a TTL of {0} ms", ttl);
            case CREATED_EPHEMERAL -> "created as an ephemeral znode";
            default -> "created as a plain persistent znode";
        };
    }

    private static Verdict deleted(Evidence evidence, String name, String whyNot) {
        Evidence trial = evidence.phase("the server cleans up");
        String path = trial.given("app") + "/" + name;
        Failure failure =
                trial.expected("the server deletes {0} by itself", path).see("zk ls -R {0}", trial.given("app"));
        Kind end =
                trial.find(END.of(name)).orElseThrow(() -> stopWith(failure.actual("it is still there: {0}", whyNot)));
        return end == Kind.DELETED_BY_THE_SERVER
                ? pass("the transaction log shows that the server deleted {0}", path)
                : failure.actual("a client deleted it; create it again, and leave it to the server");
    }
}
