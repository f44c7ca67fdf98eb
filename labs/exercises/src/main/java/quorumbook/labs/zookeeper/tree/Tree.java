package quorumbook.labs.zookeeper.tree;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.TreeChecks;

/** The learner edits a tree of znodes. The root's czxid proves that the learner did not delete the whole tree and rebuild it. */
public final class Tree extends Exercise {
    private static final Note<Long> ROOT_CZXID = Note.number("root-czxid");
    private static final String OLD_BRANCH = "$root/$old";
    private static final String STOCK = "$root/$stock";
    private static final String APPLES = STOCK + "/$apples";
    private static final String PEARS = STOCK + "/$pears";

    public Tree() {
        super(named("zookeeper/tree")
                .given(draw -> draw.word("root", "/shop-")
                        .word("stock", "stock-")
                        .word("apples", "apples-")
                        .word("pears", "pears-")
                        .word("old", "old-")
                        .number("applecount", 1000, 4999)
                        .number("pearcount", 5000, 9999)
                        .number("crates", 10, 99)
                        .with("crates", "%s crates"::formatted))
                .znode("$root", "open", ROOT_CZXID)
                .znode(OLD_BRANCH + "/2019", "")
                .znode(OLD_BRANCH + "/2020/january", "")
                .inspectTree("$root"));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(3, "tree-has-its-znodes", "values-are-exact")
                .shares(2, "old-branch-is-gone")
                .independent("stock-was-set-later", "znodes-are-persistent")
                .onlyWith("znodes-are-persistent", "tree-has-its-znodes", "values-are-exact", "stock-was-set-later")
                .ifSkipped("values-are-exact", Tree::valuesOfExistingZnodes)
                .parts(
                        "tree-has-its-znodes",
                        List.of(STOCK, APPLES, PEARS),
                        (e, path) -> e.tree().find(e.given().fill(path)).isPresent())
                .part("values-are-exact", TreeChecks.values(STOCK, "$crates")::passes)
                .part("values-are-exact", TreeChecks.values(APPLES, "$applecount")::passes)
                .part("values-are-exact", TreeChecks.values(PEARS, "$pearcount")::passes));
    }

    /** Skips the value of one missing leaf, as that mistake has already failed the check of the tree's shape. Fails if both are missing. */
    private static Verdict valuesOfExistingZnodes(Evidence evidence) {
        Predicate<String> exists =
                path -> evidence.tree().find(evidence.given().fill(path)).isPresent();
        Judge values = TreeChecks.values("$root", "open", STOCK, "$crates");
        if (exists.test(APPLES)) {
            values = values.and(TreeChecks.values(APPLES, "$applecount"));
        }
        if (exists.test(PEARS) || !exists.test(APPLES)) {
            values = values.and(TreeChecks.values(PEARS, "$pearcount"));
        }
        return values.judge(evidence);
    }

    /** An answer fits only one set of given values: the counts may be typed as plain numbers, which cannot be substituted. */
    @Override
    public boolean isForOneDraw() {
        return true;
    }

    @Override
    public List<Check> checks() {
        String rootKeptId = "root-was-kept";
        String shapeId = "tree-has-its-znodes";
        return List.of(
                safety(
                                rootKeptId,
                                "the lab's znode is still the one that the lab created",
                                TreeChecks.kept("$root", ROOT_CZXID))
                        .onFailure("The znode that the lab created was deleted."),
                check("old-branch-is-gone", "the old branch is gone, with all below it", TreeChecks.absent(OLD_BRANCH))
                        .onFailure("The old branch is still there.")
                        .after(rootKeptId),
                check(
                                shapeId,
                                "apart from the old branch, the tree has exactly the znodes of the table",
                                TreeChecks.exactly(List.of("$root", STOCK, APPLES, PEARS), OLD_BRANCH))
                        .onFailure("The znodes in the tree differ from the table.")
                        .onFailure("missing: {0}", "A znode from the table is missing.")
                        .onFailure("not asked for: {0}", "The tree has a znode that is not in the table.")
                        .onFailure("there is {0} instead of {1}: {2}", "The name of a znode has a typo.")
                        .after(rootKeptId),
                check(
                                "values-are-exact",
                                "every znode holds its value, byte for byte",
                                TreeChecks.values(
                                        "$root", "open", STOCK, "$crates", APPLES, "$applecount", PEARS, "$pearcount"))
                        .onFailure("A znode does not hold the value from the table.")
                        .onFailure("it holds {0}; {1}", "The value of a znode has a typo.")
                        .after(shapeId),
                check(
                                "stock-was-set-later",
                                "the value of the stock was set after it was created",
                                TreeChecks.updated(STOCK))
                        .onFailure("The value of the stock has not been set since it was created.")
                        .after(shapeId),
                check(
                                "znodes-are-persistent",
                                "every znode of the tree stays when its session ends",
                                TreeChecks.allPersistent())
                        .onFailure("A znode of the tree is ephemeral.")
                        .after(shapeId));
    }
}
