package quorumbook.labs.zookeeper.multi;

import java.util.Map;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Judge;

/** The judges for histories that the scripted trial of revision 1 has stored. */
final class Revision1 {

    private Revision1() {}

    static Map<String, Judge> judges() {
        return Map.of(
                "transfer-is-one-transaction",
                e -> Bank.isAtomic(e.phase("nothing else happens")),
                "no-update-is-lost",
                Checks.completes(
                        "another client pays into the source meanwhile",
                        "another client pays into the target meanwhile"));
    }
}
