package quorumbook.labs.legacy;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.skipped;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.Subtree;
import quorumbook.labs.kit.Typos;

/** Judges stored histories of revision 1 of the exercise {@code zookeeper/naming}. */
final class NamingJudges {
    private NamingJudges() {}

    static Map<String, Judge> judges() {
        return Map.of(
                "ids-are-unique",
                NamingJudges::idsAreUnique,
                "lookup-lists-the-living",
                Checks.completes("two servers crash"),
                "one-entry-after-a-lost-reply",
                NamingJudges::oneEntry,
                "registered-after-a-lost-request",
                Checks.completes("a create never arrives"));
    }

    private static Verdict idsAreUnique(Evidence evidence) {
        evidence.phase("two servers register at once");
        Map<String, Event.Called> ids = new HashMap<>();
        for (Event.Called call : evidence.lastTrial().calls("register")) {
            Event.Called earlier = call.end() == Event.CallEnd.RETURNED ? ids.putIfAbsent(call.value(), call) : null;
            if (earlier != null) {
                return evidence.expected("a new id for each registration")
                        .at(earlier, call)
                        .actual(
                                "{0} and {1} both got {2}",
                                earlier.worker(), call.worker(), Typos.visible(call.value()));
            }
        }
        // A program could reuse an id only after a server's crash, so a trial that ended before that crash proves
        // nothing.
        return ids.size() > 3
                ? pass("{0} registrations, {0} ids", ids.size())
                : skipped("a server must first register after the crash");
    }

    private static Verdict oneEntry(Evidence evidence) {
        Subtree tree = evidence.phase("the reply to a create is lost").tree();
        List<String> entries = tree.descendants().stream()
                .filter(znode -> znode.ephemeralOwner() != 0)
                .map(tree::name)
                .toList();
        return entries.size() == 2
                ? pass("two servers, two entries")
                : evidence.expected("one ephemeral znode for each of the 2 living servers")
                        .at(tree.event())
                        .actual(
                                "there are {0}: {1}; a create can succeed although its reply is lost",
                                entries.size(), entries);
    }
}
