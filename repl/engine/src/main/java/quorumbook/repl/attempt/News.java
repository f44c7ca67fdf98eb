package quorumbook.repl.attempt;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.observe.Role;
import quorumbook.labs.observe.ServerSight;

/**
 * Finds the changes in a stream of observations that are worth reporting. A change counts once two observations in a row agree on it. A
 * starting server is not reported until it answers, unless that takes unusually long.
 */
final class News {
    private static final Duration LONGEST_START = Duration.ofSeconds(15);

    private final Map<NodeId, Instant> lastDown = new HashMap<>();
    private Observation told;
    private Observation latest;

    News(Observation beginning) {
        told = beginning;
        latest = beginning;
        rememberWhoIsDown();
    }

    /** The changes that this observation confirms, one sentence each. */
    List<String> in(Observation now) {
        boolean confirmed = roles(now).equals(roles(latest));
        latest = now;
        rememberWhoIsDown();
        if (!confirmed) {
            return List.of();
        }
        Observation worthTelling = new Observation(
                now.at(), now.servers().stream().map(this::unlessStarting).toList());
        List<String> changes = worthTelling.changesSince(told);
        told = worthTelling;
        return changes;
    }

    private void rememberWhoIsDown() {
        latest.servers().stream()
                .filter(sight -> sight.role() == Role.DOWN)
                .forEach(sight -> lastDown.put(sight.node(), latest.at()));
    }

    /** The server's state, or its last reported state if the new one is temporary or misleading. */
    private ServerSight unlessStarting(ServerSight sight) {
        boolean starting = sight.role() == Role.SILENT
                && Optional.ofNullable(lastDown.get(sight.node()))
                        .filter(down -> latest.at().isBefore(down.plus(LONGEST_START)))
                        .isPresent();
        return starting || looksForNobody(sight) || cannotBeSeen(sight)
                ? told.of(sight.node()).orElse(sight)
                : sight;
    }

    /** The controllers' state is queried through the brokers, so without a broker a controller seems silent. */
    private boolean cannotBeSeen(ServerSight sight) {
        return sight.node().kind() == NodeId.Kind.CONTROLLER
                && sight.role() == Role.SILENT
                && latest.servers().stream().noneMatch(each -> each.role() == Role.BROKER);
    }

    /** A standalone server briefly answers that it is not serving yet, which looks like a leader election. */
    private boolean looksForNobody(ServerSight sight) {
        return sight.role() == Role.LOOKING
                && latest.servers().stream()
                                .filter(each -> each.node().kind() == NodeId.Kind.ZK)
                                .count()
                        == 1;
    }

    private static List<Role> roles(Observation observation) {
        return observation.servers().stream().map(ServerSight::role).toList();
    }
}
