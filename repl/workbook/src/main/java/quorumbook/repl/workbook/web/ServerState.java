package quorumbook.repl.workbook.web;

import java.time.Instant;
import java.util.Optional;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Proof;
import quorumbook.labs.cluster.Verb;
import quorumbook.labs.history.Event;
import quorumbook.labs.observe.Role;
import quorumbook.labs.observe.ServerSight;
import quorumbook.labs.observe.Zxid;

/**
 * What is known of one server.
 *
 * @param lastZxid the last zxid that it reported, even if it does not answer now
 * @param epoch from its {@code currentEpoch} file
 * @param vote its latest vote in an election that it has not finished
 */
record ServerState(
        ServerSight observation, Optional<Zxid> lastZxid, Optional<String> epoch, Optional<Event.Voted> vote) {
    static ServerState of(ServerSight observation) {
        return new ServerState(observation, observation.lastZxid(), Optional.empty(), Optional.empty());
    }

    ServerState observed(ServerSight now, Instant at) {
        boolean electing = now.role() == Role.LOOKING || now.role() == Role.SILENT;
        // Keep a vote that is newer than the observation, because votes come from the server's log, which may be more
        // recent.
        return new ServerState(
                now,
                now.lastZxid().or(() -> lastZxid),
                epoch,
                vote.filter(last ->
                        now.role() != Role.DOWN && (electing || last.at().isAfter(at))));
    }

    /** Applies the proof that an action such as a kill took effect. The proof shows the new condition before an observation does. */
    ServerState after(Proof proof) {
        NodeId node = observation.node();
        ServerSight now = switch (Verb.of(proof)) {
            case KILLED, STOPPED -> new ServerSight(node, Condition.STOPPED, Role.DOWN, Optional.empty());
            case PAUSED -> new ServerSight(node, Condition.PAUSED, Role.SILENT, Optional.empty());
            case ISOLATED ->
                observation.condition() == Condition.RUNNING
                        ? new ServerSight(node, Condition.ISOLATED, observation.role(), observation.lastZxid())
                        : observation;
            case STARTED ->
                observation.role() == Role.DOWN
                        ? new ServerSight(node, Condition.RUNNING, Role.SILENT, Optional.empty())
                        : observation;
            default -> observation;
        };
        return Verb.of(proof) == Verb.WIPED ? of(now) : observed(now, proof.at());
    }

    ServerState voted(Event.Voted latest) {
        // A server without a leader reports no zxid, but its first vote is for itself and contains its last zxid.
        boolean forItself = latest.leader() == observation.node().number();
        return new ServerState(
                observation, forItself ? Optional.of(latest.zxid()) : lastZxid, epoch, Optional.of(latest));
    }

    ServerState inEpoch(Optional<String> current) {
        return new ServerState(observation, lastZxid, current, vote);
    }
}
