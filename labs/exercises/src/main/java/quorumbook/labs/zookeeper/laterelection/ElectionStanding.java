package quorumbook.labs.zookeeper.laterelection;

import static quorumbook.labs.zookeeper.laterelection.LaterElection.THIRD;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Elections;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Message;
import quorumbook.labs.observe.ServerSight;
import quorumbook.labs.observe.Zxid;
import quorumbook.labs.probe.EnsembleProbe;

/** The epoch and the last zxid with which a server entered, or would enter, the election that follows the failure of zk3. */
record ElectionStanding(NodeId server, long epoch, Zxid zxid) {

    @Override
    public String toString() {
        return Message.of("{0} ({1}, {2}, {3})", server, epoch, zxid, server.number());
    }

    /** How many transactions this server has missed compared with {@code reference}; -1 if the epochs differ or this server is ahead. */
    long transactionsBehind(ElectionStanding reference) {
        if (epoch != reference.epoch) {
            return -1;
        }
        // A server that has joined a leader has all transactions of earlier epochs.
        return zxid.epoch() < reference.zxid.epoch()
                ? reference.zxid.counter()
                : Math.max(-1, reference.zxid.bits() - zxid.bits());
    }

    /** The epoch that ended when zk3 went down, from zk3's vote if it is running again, or else from its disk. Empty if zk3 never ran. */
    static Optional<Long> thirdEpoch(History history) {
        boolean isBack = running(history).contains(THIRD);
        return new Elections(Evidence.of(history))
                .firstVote(THIRD)
                .map(Event.Voted::epoch)
                .filter(epoch -> epoch > 0 && isBack)
                .or(() -> EnsembleProbe.EPOCH.of(THIRD).in(history));
    }

    static Map<NodeId, ElectionStanding> all(History history) {
        Map<NodeId, ElectionStanding> standings = new LinkedHashMap<>();
        thirdEpoch(history)
                .ifPresent(epoch -> servers(history)
                        .forEach(observed -> (isRunning(observed)
                                        ? fromFirstVote(history, observed, epoch)
                                        : of(
                                                history,
                                                observed.node(),
                                                LaterElection.LAST_ZXID
                                                        .of(observed.node())
                                                        .in(history)))
                                .ifPresent(standing -> standings.put(observed.node(), standing))));
        return standings;
    }

    static List<NodeId> running(History history) {
        return servers(history).stream()
                .filter(ElectionStanding::isRunning)
                .map(ServerSight::node)
                .toList();
    }

    private static List<ServerSight> servers(History history) {
        return history.last(Event.Observed.class)
                .map(seen -> seen.observation().servers())
                .orElse(List.of());
    }

    private static boolean isRunning(ServerSight observed) {
        return observed.condition() == Condition.RUNNING || observed.condition() == Condition.ISOLATED;
    }

    /**
     * Reads a running server's epoch and zxid from its first vote for itself after it last led or joined in {@code epoch}. Later votes do
     * not count, because a follower is brought up to date after an election. If there is no such vote and the log is not truncated, the
     * server's current state is used.
     */
    private static Optional<ElectionStanding> fromFirstVote(History history, ServerSight observed, long epoch) {
        NodeId server = observed.node();
        Optional<ElectionStanding> firstVote = Optional.empty();
        boolean truncated = EnsembleProbe.LOG_TRUNCATED.of(server).in(history).isPresent();
        for (Event event : history.events()) {
            if (leadsOrJoinsInEpoch(event, server, epoch)) {
                firstVote = Optional.empty();
                truncated = false;
            } else if (firstVote.isEmpty()
                    && event instanceof Event.Voted vote
                    && vote.server().equals(server)
                    && vote.leader() == server.number()) {
                firstVote = Optional.of(new ElectionStanding(server, vote.epoch(), vote.zxid()));
            }
        }
        if (!truncated) {
            return firstVote.or(() -> of(history, server, observed.lastZxid()));
        }
        // The server's log is truncated, and may lack the first vote. But the next leader has logged this server's last
        // zxid.
        Note<Zxid> zxidLoggedByLeader = EnsembleProbe.FOUND_BY_LEADER.of(server);
        return firstVote
                .filter(standing -> standing.epoch() == epoch)
                .or(() -> Evidence.of(history).events(zxidLoggedByLeader).stream()
                        .map(zxidLoggedByLeader::read)
                        .filter(zxid -> zxid.epoch() == epoch)
                        .findFirst()
                        .map(zxid -> new ElectionStanding(server, epoch, zxid)));
    }

    private static boolean leadsOrJoinsInEpoch(Event event, NodeId server, long epoch) {
        Note<Long> joined = EnsembleProbe.JOINED.of(server);
        return event instanceof Event.Led led
                ? led.server().equals(server) && led.epoch() == epoch
                : joined.matches(event) && joined.read((Event.Noted) event) == epoch;
    }

    private static Optional<ElectionStanding> of(History history, NodeId server, Optional<Zxid> last) {
        return EnsembleProbe.EPOCH
                .of(server)
                .in(history)
                .flatMap(epoch -> last.map(zxid -> new ElectionStanding(server, epoch, zxid)));
    }
}
