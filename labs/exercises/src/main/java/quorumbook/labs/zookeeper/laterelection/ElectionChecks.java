package quorumbook.labs.zookeeper.laterelection;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.unknownThen;
import static quorumbook.labs.zookeeper.laterelection.LaterElection.THIRD;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Znode;
import quorumbook.labs.kit.Elections;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Prediction;
import quorumbook.labs.kit.Question;
import quorumbook.labs.kit.Typos;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.observe.Role;
import quorumbook.labs.observe.Zxid;
import quorumbook.labs.probe.EnsembleProbe;
import quorumbook.labs.zookeeper.laterelection.LaterElection.Decider;

/** Judges each server's epoch and last zxid before the election, the winner, and the learner's predicted winner and reasons. */
record ElectionChecks(Evidence evidence, Elections elections, Map<NodeId, ElectionStanding> standings) {
    static final String NOT_JOINED_YET = "these servers have not joined yet: {0}";
    static final String NONE_MISSED_YET = "zk3 leads, and zk4 and zk5 have not missed a write yet";
    static final String NO_ELECTION_YET = "that election has not begun";

    private static final List<Long> EXPECTED_LAGS = List.of(0L, 0L, 0L, 1L, 1L);

    ElectionChecks(Evidence evidence) {
        this(evidence, new Elections(evidence), ElectionStanding.all(evidence.history()));
    }

    Verdict thirdLedBefore() {
        return ElectionStanding.thirdEpoch(evidence.history())
                .filter(epoch -> elections.leaders().stream()
                        .anyMatch(led -> led.server().equals(THIRD) && led.epoch() == epoch))
                .map(epoch -> pass("zk3 led in epoch {0}", epoch))
                .orElseGet(() -> evidence.expected("zk3 leads when it fails")
                        .see("/cluster")
                        .at(Event.Led.class)
                        .needsResetIf(!elections.leaders().isEmpty())
                        .actual("{0}", elections.describeLeaders()));
    }

    Verdict twoMissedOneTransaction() {
        elections.requireSettled();
        List<Long> lags = standings.size() == 5
                ? IntStream.rangeClosed(1, 5)
                        .mapToObj(server -> standing(server).transactionsBehind(standing(1)))
                        .toList()
                : List.of();
        if (lags.equals(EXPECTED_LAGS)) {
            return pass("(epoch, zxid, server) {0}", describeServers());
        }
        Optional<Zxid> expiry = evidence.find(LaterElection.LAST_EXPIRY)
                .filter(zxid -> standings.containsKey(NodeId.zk(5))
                        && zxid.compareTo(standing(5).zxid()) > 0);
        if (expiry.isPresent()) {
            return unknownThen(
                    Elections.RESET,
                    "a session expired after zk5 had left, which added transaction {0}: {1}",
                    expiry.get(),
                    describeServers());
        }
        for (NodeId server : ElectionStanding.running(evidence.history())) {
            if (!standings.containsKey(server) && evidence.has(EnsembleProbe.LOG_TRUNCATED.of(server))) {
                return unknownThen(
                        "let the servers elect a leader; if they have one, /reset",
                        "{0} has looked for a leader for so long that its server log has lost the first votes",
                        server);
            }
        }
        Observation now = evidence.last(Event.Observed.class).observation();
        // While zk3 leads, no reset is needed: the other servers can catch up and be stopped again.
        boolean thirdLeads = EnsembleProbe.hasRole(now, THIRD, Role.LEADER);
        Failure failure = evidence.expected(
                        "zk1, zk2 and zk3 with the same last zxid, zk4 and zk5 with the one before it, all in one epoch")
                .see("/cluster")
                .at(Event.Observed.class)
                .needsResetIf(!thirdLeads);
        List<NodeId> neverJoined = IntStream.rangeClosed(1, 5)
                .mapToObj(NodeId::zk)
                .filter(server -> !standings.containsKey(server)
                        || standing(server.number()).epoch() == 0)
                .toList();
        if (!neverJoined.isEmpty()) {
            return failure.actual(
                    thirdLeads ? NOT_JOINED_YET : "these servers have no data from any leader: {0}", neverJoined);
        }
        if (standings.values().stream().map(ElectionStanding::epoch).distinct().count() > 1) {
            return failure.actual("(epoch, zxid, server) {0}: {1}", describeServers(), elections.describeLeaders());
        }
        boolean noneIsBehind = lags.stream().allMatch(lag -> lag <= 0);
        if (thirdLeads && noneIsBehind) {
            return failure.actual(NONE_MISSED_YET);
        }
        return lags.equals(Collections.nCopies(5, 0L))
                ? failure.actual("(epoch, zxid, server) {0}: no server has missed anything", describeServers())
                : wrongLag(failure);
    }

    /** The failure for the first server that missed too many or too few transactions. The last three arguments are for the headline. */
    private Verdict wrongLag(Failure failure) {
        Object[] lags = IntStream.rangeClosed(1, 5)
                .mapToObj(server -> Math.max(0, standing(server).transactionsBehind(standing(3))))
                .toArray();
        int first = Math.max(0, Arrays.mismatch(lags, EXPECTED_LAGS.toArray()));
        return failure.actual(
                "(epoch, zxid, server) {0}",
                describeServers(), NodeId.zk(first + 1), lags[first], EXPECTED_LAGS.get(first));
    }

    private List<String> describeServers() {
        return IntStream.rangeClosed(1, 5)
                .mapToObj(NodeId::zk)
                .map(this::describeServer)
                .toList();
    }

    /** Before the first write, only the leader has a zxid of the new epoch. */
    private boolean hasNoWriteInEpoch(ElectionStanding standing) {
        return standing.epoch() == standing(1).epoch() && standing.zxid().counter() == 0;
    }

    private String describeServer(NodeId server) {
        if (!standings.containsKey(server)) {
            return Message.of("{0} nothing", server);
        }
        ElectionStanding standing = standing(server.number());
        long lag = standings.containsKey(NodeId.zk(1)) ? standing.transactionsBehind(standing(1)) : 0;
        if (lag < 0 && !hasNoWriteInEpoch(standing)) {
            return Message.of("the history of {0} differs from that of zk1", standing);
        }
        return lag <= 0 ? standing.toString() : Message.of("{0} {1} behind", standing, lag);
    }

    private ElectionStanding standing(int server) {
        return require(
                Optional.ofNullable(standings.get(NodeId.zk(server))), "the last zxid of zk{0} is not known", server);
    }

    Verdict thirdAndFifthAreDown() {
        Observation now = evidence.last(Event.Observed.class).observation();
        List<String> up = Stream.of(THIRD, NodeId.zk(5))
                .flatMap(server -> now.of(server).stream())
                .filter(observed -> observed.role() != Role.DOWN)
                .map(observed ->
                        Message.of("{0} is there: {1}", observed.node(), Message.of(EnsembleProbe.state(observed))))
                .toList();
        return up.isEmpty()
                ? pass("zk3 and zk5 do not run")
                : evidence.expected("zk3 and zk5 do not run")
                        .see("/cluster")
                        .at(Event.Observed.class)
                        .actual("{0}", up);
    }

    Verdict secondLeads() {
        long expectedEpoch =
                require(ElectionStanding.thirdEpoch(evidence.history()), "the epoch of zk3 is not known") + 1;
        Verdict states = elections.haveStates(
                List.of(NodeId.zk(1), NodeId.zk(2), NodeId.zk(4)), "zk1 follower, zk2 leader, zk4 follower");
        if (states instanceof Verdict.Fail && !new Steps(evidence).hasBegunElection()) {
            // The usual message names the new leader, which the learner may still have to predict.
            return evidence.expected("zk3 fails, and you start zk4 for the election")
                    .see("/cluster")
                    .actual(NO_ELECTION_YET);
        }
        if (!(states instanceof Verdict.Pass)) {
            return states;
        }
        long epoch = evidence.get(EnsembleProbe.EPOCH.of(NodeId.zk(2)));
        return epoch == expectedEpoch
                ? pass("zk1 follower, zk2 leader, zk4 follower, in epoch {0}", expectedEpoch)
                : unknownThen(
                        Elections.RESET,
                        "zk2 leads in epoch {0}, not in {1}: the servers needed more than one election",
                        epoch,
                        expectedEpoch);
    }

    Verdict lastWriteSurvived() {
        String znodePath = evidence.given("ledger");
        String expectedValue = evidence.given("news");
        Optional<Znode> znode = evidence.tree().find(znodePath);
        Zxid last = standing(1).zxid();
        boolean isThere = znode.filter(each -> each.data().equals(expectedValue) && each.mzxid() == last.bits())
                .isPresent();
        // A learner may test the new leader by overwriting the znode's value. That must not fail the check.
        boolean overwritten = znode.filter(each -> Zxid.of(each.mzxid()).epoch() > last.epoch())
                        .isPresent()
                && evidence.find(LaterElection.LAST_WRITE).equals(Optional.of(last + " " + expectedValue));
        if (isThere || overwritten) {
            return pass("zk4 got {0} at {1}, written by {2}", expectedValue, znodePath, last);
        }
        Failure failure = evidence.expected(
                        "{0} on zk4 holds {1}, written by transaction {2}, the last one before zk3 failed",
                        znodePath, expectedValue, last)
                .see("zk get -s {0}", znodePath)
                .at(Event.TreeSeen.class)
                .needsReset();
        if (znode.filter(each -> each.data().equals(expectedValue)).isPresent()) {
            return failure.actual(
                    "that value was written by transaction {0}",
                    Message.hex(znode.orElseThrow().mzxid()));
        }
        return znode.map(each -> failure.actual(
                        "it holds {0}, written by {1}", Typos.visible(each.data()), Message.hex(each.mzxid())))
                .orElseGet(() -> failure.actual("it is not there"));
    }

    Verdict leaderWasPredicted() {
        Prediction<Optional<NodeId>> prediction =
                LaterElection.NEXT_LEADER.answer(evidence, new Steps(evidence).deadline());
        return prediction.value().equals(Optional.of(NodeId.zk(2)))
                ? prediction.right("{0} leads", NodeId.zk(2))
                : prediction
                        .wrong()
                        .see("/logs zk4 100")
                        .actual(
                                "zk2 leads: the first votes, as (epoch, zxid, server), were {0}",
                                List.of(standing(1), standing(2), standing(4)));
    }

    Verdict judgeDecidingField(Question<Decider> question, int one, int other) {
        Prediction<Decider> prediction = question.answer(evidence, new Steps(evidence).deadline());
        ElectionStanding left = standing(one);
        ElectionStanding right = standing(other);
        if (left.epoch() != right.epoch()) {
            return prediction.compare(
                    Decider.EPOCH,
                    "{0} against {1}, as (epoch, zxid, server): the epochs differ, so nothing else is compared",
                    left,
                    right);
        }
        return left.zxid().equals(right.zxid())
                ? prediction.compare(
                        Decider.SID,
                        "{0} against {1}, as (epoch, zxid, server): epochs and zxids are equal, the numbers differ",
                        left,
                        right)
                : prediction.compare(
                        Decider.ZXID,
                        "{0} against {1}, as (epoch, zxid, server): the epochs are equal, the zxids differ",
                        left,
                        right);
    }
}
