package quorumbook.labs.zookeeper.splitbrain;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Verb;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Actions;
import quorumbook.labs.kit.Elections;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Load;
import quorumbook.labs.kit.Message;
import quorumbook.labs.observe.Role;

/** Judges how the learner grew an ensemble from three servers to five: whether each step was safe, and whether the result is right. */
final class GrowthChecks {
    static final Note<Long> LOST_WRITES = Note.number("acknowledged writes lost");

    private GrowthChecks() {}

    static Verdict neverSplit(Evidence evidence) {
        return firstSplit(evidence).orElseGet(() -> {
            requireEveryStartRecorded(evidence);
            return pass("after each step, any two quorums had a server in common");
        });
    }

    private static void requireEveryStartRecorded(Evidence evidence) {
        List<String> serving =
                ServerLists.withRole(evidence.last(Event.Observed.class).observation(), Role.values());
        require(
                ServerLists.after(evidence).byServer().keySet().containsAll(serving),
                "the lab has not recorded each step of the change");
    }

    static Optional<Verdict> firstSplit(Evidence evidence) {
        return evidence.actions().all().stream()
                .flatMap(action -> ServerLists.after(
                        evidence.part(0, evidence.history().events().indexOf(action) + 1))
                        .disjointQuorums()
                        .map(quorums -> evidence.expected(
                                        "any two quorums have a server in common, wherever the network is cut")
                                .at(action)
                                .needsReset()
                                .actual(
                                        "once {0} had started, two separate ones were possible: {1}, and {2}",
                                        Actions.node(action), describe(quorums.get(0)), describe(quorums.get(1))))
                        .stream())
                .findFirst();
    }

    private static String describe(ServerLists.Quorum quorum) {
        return Message.of(
                "{0} (a majority of the {1} that {2} lists)", quorum.servers(), quorum.listSize(), quorum.leader());
    }

    static Verdict hasGrown(Evidence evidence) {
        requireEveryStartRecorded(evidence);
        ServerLists lists = ServerLists.after(evidence);
        for (String server : lists.byServer().keySet()) {
            if (!lists.of(server).equals(ServerLists.ALL_SERVERS)) {
                return evidence.expected("{0} runs with a list of all five servers", server)
                        .see("zk conf {0}", server)
                        .actual("the list that it read at its last start is {0}", lists.of(server));
            }
        }
        Elections elections = new Elections(evidence);
        List<String> serving = ServerLists.withRole(elections.requireSettled(), Role.LEADER, Role.FOLLOWER);
        List<String> missing = new ArrayList<>(ServerLists.ALL_SERVERS);
        missing.removeAll(serving);
        return missing.isEmpty()
                ? pass("the voters are {0}", serving)
                : elections.unlessDisturbed(
                        evidence.expected("all five servers lead or follow")
                                .see("/cluster")
                                .at(Event.Observed.class)
                                .actual("not in service: {0}", missing),
                        false);
    }

    static Verdict nothingWasLost(Evidence evidence) {
        long lost = evidence.get(LOST_WRITES);
        require(evidence.get(Load.WRITES) > 0, "the lab's client has not written anything yet");
        return lost == 0
                ? pass("each server has all {0} confirmed writes", evidence.get(Load.WRITES))
                : evidence.expected("each server has every confirmed write to {0}", evidence.given("counter"))
                        .at(LOST_WRITES)
                        .needsReset()
                        .actual("writes lost: {0}. That happens when servers that all lack them elect a leader", lost);
    }

    static Optional<Verdict> firstOutage(Evidence evidence) {
        Set<NodeId> halted = new TreeSet<>();
        Set<NodeId> isolated = new TreeSet<>();
        for (Event.Done action : evidence.actions()
                .where(done ->
                        ServerLists.ORIGINAL_SERVERS.contains(Actions.node(done).toString()))
                .all()) {
            // An isolation is tracked separately, because it remains in effect after a restart.
            Set<NodeId> affected =
                    Set.of(Verb.ISOLATED, Verb.REJOINED).contains(Actions.verb(action)) ? isolated : halted;
            if (Actions.verb(action).takesDown()) {
                affected.add(Actions.node(action));
            }
            Set<NodeId> down = new TreeSet<>(halted);
            down.addAll(isolated);
            if (down.size() > 1) {
                return Optional.of(evidence.expected("two of zk1, zk2 and zk3 run at all times")
                        .at(action)
                        .needsReset()
                        .actual("{0} were out of service at once", down));
            }
            if (Actions.verb(action).bringsUp()) {
                affected.remove(Actions.node(action));
            }
        }
        return Optional.empty();
    }
}
