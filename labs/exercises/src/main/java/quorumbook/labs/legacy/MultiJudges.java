package quorumbook.labs.legacy;

import static quorumbook.labs.kit.Verdicts.pass;

import java.util.List;
import java.util.Map;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Znode;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Subtree;

/** Judges stored histories of revision 1 of the exercise {@code zookeeper/multi}. */
final class MultiJudges {

    private MultiJudges() {}

    static Map<String, Judge> judges() {
        return Map.of(
                "transfer-is-one-transaction",
                e -> isAtomic(e.phase("nothing else happens")),
                "no-update-is-lost",
                Checks.completes(
                        "another client pays into the source meanwhile",
                        "another client pays into the target meanwhile"));
    }

    /** Checks that the first transfer between two accounts wrote both accounts and the journal entry in one transaction. */
    private static Verdict isAtomic(Evidence phase) {
        Subtree tree = phase.tree();
        List<Znode> written = tree.descendants().stream()
                .filter(znode -> tree.name(znode).matches("checking|savings|journal/.*"))
                .toList();
        List<String> zxids = written.stream()
                .map(znode -> Message.hex(znode.mzxid()))
                .distinct()
                .toList();
        return zxids.size() == 1
                ? pass("all three znodes were written by transaction {0}", zxids)
                : phase.expected("both accounts and the journal entry have the same mZxid")
                        .at(tree.event())
                        .actual(
                                "they were written by {0} transactions, so a crash between them leaves half a transfer",
                                zxids.size());
    }
}
