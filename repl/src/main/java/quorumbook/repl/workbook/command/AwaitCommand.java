package quorumbook.repl.workbook.command;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.observe.Role;
import quorumbook.labs.observe.ServerSight;
import quorumbook.labs.observe.Settling;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Desk;

/** Waits until nothing is under way in the cluster: verbs return when a process runs, elections come after that. */
final class AwaitCommand implements Command {
    private static final Duration PATIENCE = Duration.ofSeconds(45);

    /** For what only the exercise knows of. Who does not come to rest by then keeps nobody waiting. */
    private static final Duration REST = Duration.ofSeconds(20);

    @Override
    public String name() {
        return "await";
    }

    @Override
    public String usage() {
        return "/await";
    }

    @Override
    public String about() {
        return "wait until the running servers have settled";
    }

    @Override
    public String more() {
        return "Use it after you start, stop or kill a server. With a majority of the ZooKeeper servers running, it returns "
                + "when they have a leader and the followers have caught up. Without a majority, it returns when they have "
                + "stopped serving. It also waits until the running Kafka brokers have registered. It ignores paused and "
                + "isolated servers, and gives up after "
                + PATIENCE.toSeconds() + " s.";
    }

    @Override
    public boolean isPartOfSubmission() {
        return true;
    }

    @Override
    public Reply run(Desk desk, Words words) throws Exception {
        Cluster cluster = desk.attempt().cluster();
        Instant begun = Instant.now();
        Eventually.Sight<Observation> sight = settled(desk, cluster.spec(), begun);
        if (sight.satisfied()) {
            boolean unused = Eventually.holds(
                    REST, () -> desk.lab().isAtRest(desk.attempt().bench()));
        }
        return sight.satisfied()
                ? Reply.done(Page.of(Span.plain(sentence(cluster.spec(), sight.value()))))
                : Reply.refused("The servers have not settled after " + PATIENCE.toSeconds() + " s: "
                        + sight.last().map(AwaitCommand::roles).orElse("their state could not be read")
                        + ". /cluster shows all servers, and /logs NODE shows a server's log.");
    }

    private static Eventually.Sight<Observation> settled(Desk desk, ClusterSpec spec, Instant begun)
            throws InterruptedException {
        Runnable calm = desk.hurry();
        try {
            Eventually.Sight<Observation> agreed = Eventually.look(
                    PATIENCE, () -> seen(desk), seen -> seen.at().isAfter(begun) && Settling.isOver(spec, seen));
            // Others may write all the time: who has what the leader had then is up to date.
            return agreed.satisfied()
                    ? Eventually.look(
                            PATIENCE,
                            () -> seen(desk),
                            seen -> Settling.isOver(spec, seen) && Settling.haveCaughtUp(agreed.value(), seen))
                    : agreed;
        } finally {
            calm.run();
        }
    }

    private static Observation seen(Desk desk) {
        Optional<Observation> seen = desk.observation();
        seen.map(AwaitCommand::roles).ifPresent(desk.screen()::busy);
        return seen.orElseThrow(() -> new IllegalStateException("nothing has been seen yet"));
    }

    private static String sentence(ClusterSpec spec, Observation seen) {
        if (running(seen).isEmpty()) {
            return "No server is running.";
        }
        boolean nobody = running(seen).stream().anyMatch(server -> server.role() == Role.LOOKING);
        long zooKeepers = running(seen).stream()
                .filter(server -> server.node().kind() == NodeId.Kind.ZK)
                .count();
        return nobody
                ? roles(seen) + ". There is no leader: " + zooKeepers + " of "
                        + ZkServerNames.all(spec).size() + " servers are not a majority."
                : roles(seen) + ".";
    }

    private static String roles(Observation seen) {
        return running(seen).stream()
                .map(server -> server.node() + " " + Sights.word(server.role()))
                .collect(Collectors.joining(", "));
    }

    private static List<ServerSight> running(Observation seen) {
        return seen.servers().stream()
                .filter(server -> server.condition() == Condition.RUNNING)
                .toList();
    }
}
