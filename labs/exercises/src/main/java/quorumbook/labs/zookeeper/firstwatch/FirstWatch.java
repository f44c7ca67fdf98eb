package quorumbook.labs.zookeeper.firstwatch;

import static quorumbook.labs.kit.Verdicts.pass;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Note;
import quorumbook.labs.history.Znode;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Subtree;
import quorumbook.labs.kit.TreeChecks;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.workload.TreeWalk;

/** Teaches data watches and child watches: which change triggers which kind of watch, and that a watch fires only once. */
public final class FirstWatch extends Exercise {
    private static final AnswerType<List<String>> EVENT = AnswerType.oneOf(
            "NodeCreated, NodeDeleted, NodeDataChanged, NodeChildrenChanged or none",
            "NodeDataChanged",
            Map.of(
                    "none",
                    List.of(),
                    "no event",
                    List.of(),
                    "nodecreated",
                    List.of("NodeCreated"),
                    "nodedeleted",
                    List.of("NodeDeleted"),
                    "nodedatachanged",
                    List.of("NodeDataChanged"),
                    "nodechildrenchanged",
                    List.of("NodeChildrenChanged")));
    private static final Question<Long> TWO_SETS = new Question<>(
            "two-sets", "After get -w, the value is set twice. How many events arrive?", AnswerType.number());
    private static final Question<List<String>> CHILD_CREATED =
            new Question<>("child-created", "After get -w, a child is created. Which event arrives, if any?", EVENT);
    private static final Question<List<String>> CHILD_DELETED =
            new Question<>("child-deleted", "After ls -w, a child is deleted. Which event arrives, if any?", EVENT);

    private static final Check ZNODES_IN_PLACE = safety(
                    "znodes-are-in-place",
                    "the shop has price and orders, and is not open yet",
                    TreeChecks.exactly(List.of("$shop", "$shop/price", "$shop/orders"), "$shop/orders"))
            .onFailure("The shop does not have exactly the required znodes.");

    public FirstWatch() {
        super(named("zookeeper/first-watch")
                .given(draw -> draw.word("shop", "/shop-").word("play", "/play-"))
                .asks(TWO_SETS, CHILD_CREATED, CHILD_DELETED)
                .znode("$play", "red")
                .znode("$shop/price", "10")
                .znode("$shop/orders", "")
                .experiment(FirstWatch::script));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(4, "price-is-watched", "orders-are-watched", "opening-is-watched")
                .shares(2, "two-sets-were-predicted", "created-child-was-predicted", "deleted-child-was-predicted")
                .harmless(2, ZNODES_IN_PLACE.id())
                .onlyWith(ZNODES_IN_PLACE.id(), "price-is-watched", "orders-are-watched", "opening-is-watched")
                .lastStep(FirstWatch::deleteOtherZnodes));
    }

    private static boolean deleteOtherZnodes(Bench bench) throws KeeperException, InterruptedException {
        Subtree shop = new Subtree(TreeWalk.see(bench.zooKeeper(), bench.given().value("shop"), bench.clock()));
        List<Znode> others = shop.children().stream()
                .filter(child -> !List.of("price", "orders").contains(shop.name(child)))
                .toList();
        for (Znode other : others) {
            ZKUtil.deleteRecursive(bench.zooKeeper(), other.path());
        }
        return !others.isEmpty();
    }

    private static void script(Trial trial) throws Exception {
        WatchScript script = new WatchScript(trial);
        script.runExperiments();
        Subtree shop = trial.inspect(trial.given("shop"));
        trial.continueIf(trial.holds(ZNODES_IN_PLACE));
        script.changeShop(shop);
    }

    /**
     * Whether the learner has already made the changes that the question asks about. The lesson sets the value once before its first
     * question, so two more sets give version 3. Creating and deleting a child each raise the children version by 1.
     */
    @Override
    public boolean isExperimentDone(Bench bench, String question) throws KeeperException, InterruptedException {
        return TreeWalk.read(bench.zooKeeper(), bench.given().value("play"))
                .filter(play -> question.equals(TWO_SETS.id())
                        ? play.dataVersion() >= 3
                        : play.childrenVersion() >= (question.equals(CHILD_CREATED.id()) ? 1 : 2))
                .isPresent();
    }

    @Override
    public List<Check> checks() {
        return List.of(
                check("two-sets-were-predicted", "you predicted the events of two changes", e -> {
                    List<String> events = e.get(WatchScript.TWO_SETS);
                    return TWO_SETS.answer(e)
                            .compare((long) events.size(), "the lab's client got {0}: {1}", events.size(), events);
                }),
                check(
                        "created-child-was-predicted",
                        "you predicted what a data watch reports of a new child",
                        e -> predicted(e, CHILD_CREATED, WatchScript.CHILD_CREATED)),
                check(
                        "deleted-child-was-predicted",
                        "you predicted what a child watch reports of a deleted child",
                        e -> predicted(e, CHILD_DELETED, WatchScript.CHILD_DELETED)),
                ZNODES_IN_PLACE,
                check(
                                "price-is-watched",
                                "you are notified of a new price",
                                e -> notified(e, WatchScript.PRICE, "the value of {0}/price is set"))
                        .onFailure("No watch of yours fired when the price changed.")
                        .after(ZNODES_IN_PLACE),
                check(
                                "orders-are-watched",
                                "you are notified of a new order",
                                e -> notified(e, WatchScript.ORDER, "a child of {0}/orders is created"))
                        .onFailure("No watch of yours fired when an order was created.")
                        .after(ZNODES_IN_PLACE),
                check(
                                "opening-is-watched",
                                "you are notified when the shop opens",
                                e -> notified(e, WatchScript.OPENING, "{0}/open is created"))
                        .onFailure("No watch of yours fired when the shop opened.")
                        .after(ZNODES_IN_PLACE));
    }

    private static Verdict predicted(
            Evidence evidence, Question<List<String>> question, Note<List<String>> eventsNote) {
        List<String> events = evidence.get(eventsNote);
        return question.answer(evidence).compare(events, "the lab's client got {0}", events);
    }

    private static Verdict notified(Evidence evidence, Note<Boolean> fired, String template) {
        String change = Message.of(template, evidence.given().value("shop"));
        return evidence.lastTrial().get(fired)
                ? pass("a watch fires when {0}", change)
                : evidence.expected("a watch of yours fires when {0}", change)
                        .see("/hint")
                        .at(fired)
                        .actual("none fired: the watch is missing, is of the other kind, or had fired already");
    }
}
