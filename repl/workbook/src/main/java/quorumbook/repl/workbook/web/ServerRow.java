package quorumbook.repl.workbook.web;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.observe.Role;
import quorumbook.labs.observe.ServerSight;
import quorumbook.labs.text.Texts;

/** The servers of ZooKeeper or of Kafka side by side, with arcs for votes above them and for cut links below. */
public record ServerRow(String name, String summary, Age age, List<ServerCard> cards, List<Arc> votes, List<Arc> cuts) {
    /** The size, in SVG units, of the two drawings for votes and for cut links. The HTML template uses the same numbers. */
    private static final int WIDTH = 1000;

    private static final int VOTES_HEIGHT = 84;
    private static final int CUTS_HEIGHT = 44;

    /**
     * @param path SVG path data
     * @param x the horizontal position of the arc's label
     */
    public record Arc(String key, String path, int x, int y) {}

    static List<ServerRow> all(ClusterState state, Ages ages, Set<Capability> capabilities) {
        List<ServerRow> rows = new ArrayList<>();
        for (boolean zooKeeper : List.of(true, false)) {
            List<ServerState> servers = state.servers().value().stream()
                    .filter(server -> (server.observation().node().kind() == NodeId.Kind.ZK) == zooKeeper)
                    .toList();
            if (!servers.isEmpty()) {
                rows.add(new ServerRow(
                        zooKeeper ? "ZooKeeper" : "Kafka",
                        zooKeeper ? ensembleSummary(servers) : kafkaSummary(servers),
                        ages.of(state.servers().at()),
                        servers.stream()
                                .map(server -> ServerCard.of(server, state, capabilities))
                                .toList(),
                        votes(servers),
                        cuts(servers, state.cuts())));
            }
        }
        return rows;
    }

    /** Whether the row reserves room for votes, so that the cards do not move under the pointer when an election begins. */
    public boolean canVote() {
        return name.equals("ZooKeeper") && cards.size() > 1;
    }

    private static String ensembleSummary(List<ServerState> servers) {
        // Observers do not vote, so a majority is certainly missing only if a single server is running.
        String election = countRunning(servers) == 1 ? "No majority, so no leader" : "Election in progress";
        String state = inRole(servers, Role.LEADER)
                .map(leader -> Texts.of("{0} leads", leader))
                .or(() -> inRole(servers, Role.STANDALONE).map(node -> Texts.of("Standalone")))
                .or(() -> inRole(servers, Role.LOOKING)
                        .map(node -> servers.size() == 1 ? Texts.of("Standalone") : election))
                .orElse("No leader");
        return Texts.of("{0} · {1}", state, running(servers));
    }

    private static String kafkaSummary(List<ServerState> servers) {
        return Texts.of(
                "{0} · {1}",
                inRole(servers, Role.ACTIVE_CONTROLLER)
                        .map(node -> Texts.of("{0} is the active controller", node))
                        .orElse("No active controller seen"),
                running(servers));
    }

    private static Optional<NodeId> inRole(List<ServerState> servers, Role role) {
        return servers.stream()
                .map(ServerState::observation)
                .filter(observation -> observation.role() == role && observation.condition() == Condition.RUNNING)
                .map(ServerSight::node)
                .findFirst();
    }

    private static String running(List<ServerState> servers) {
        return Texts.of("{0} of {1} running", countRunning(servers), servers.size());
    }

    private static long countRunning(List<ServerState> servers) {
        return servers.stream()
                .map(ServerState::observation)
                .filter(observation -> observation.role() != Role.DOWN && observation.condition() != Condition.PAUSED)
                .count();
    }

    private static List<Arc> votes(List<ServerState> servers) {
        List<NodeId> nodes =
                servers.stream().map(server -> server.observation().node()).toList();
        List<Arc> arcs = new ArrayList<>();
        for (int from = 0; from < servers.size(); from++) {
            int to = servers.get(from)
                    .vote()
                    .filter(vote -> vote.leader() > 0)
                    .map(vote -> nodes.indexOf(NodeId.zk(vote.leader())))
                    .orElse(-1);
            if (to >= 0) {
                arcs.add(voteArc(from, to, nodes.size()));
            }
        }
        return arcs;
    }

    /** The arrow for a vote. A longer arrow ends nearer its target's centre, so arrows to one server neither cross nor share a head. */
    private static Arc voteArc(int from, int to, int count) {
        int base = VOTES_HEIGHT;
        int start = centre(from, count);
        if (from == to) {
            String loop = String.format(
                    Locale.ROOT,
                    "M%d %d C%d %d %d %d %d %d",
                    start - 12,
                    base,
                    start - 34,
                    base - 58,
                    start + 34,
                    base - 58,
                    start + 13,
                    base - 6);
            return new Arc("vote-" + from, loop, start, base);
        }
        int distance = Math.abs(to - from);
        int end = centre(to, count) + Integer.signum(from - to) * Math.max(30, 84 - 14 * distance);
        int top = base - Math.min(104, 40 + 18 * distance);
        String path = String.format(
                Locale.ROOT, "M%d %d C%d %d %d %d %d %d", start, base, start, top, end, top, end, base - 6);
        return new Arc("vote-" + from, path, (start + end) / 2, top);
    }

    private static List<Arc> cuts(List<ServerState> servers, Set<CutLink> cuts) {
        List<Arc> arcs = new ArrayList<>();
        for (int left = 0; left < servers.size(); left++) {
            for (int right = left + 1; right < servers.size(); right++) {
                ServerSight one = servers.get(left).observation();
                ServerSight other = servers.get(right).observation();
                if (one.condition() == Condition.ISOLATED
                        || other.condition() == Condition.ISOLATED
                        || cuts.stream().anyMatch(cut -> cut.touches(one.node()) && cut.touches(other.node()))) {
                    arcs.add(cutArc("cut-" + one.node() + "-" + other.node(), left, right, servers.size()));
                }
            }
        }
        return arcs;
    }

    /** The bracket that shows a cut link. A longer bracket is deeper, so that it encloses the shorter brackets. */
    private static Arc cutArc(String key, int left, int right, int count) {
        int distance = Math.min(4, right - left);
        int inset = 70 - 15 * distance;
        int start = centre(left, count) + inset;
        int end = centre(right, count) - inset;
        int depth = CUTS_HEIGHT * distance / 4;
        return new Arc(key, String.format(Locale.ROOT, "M%d 0 V%d H%d V0", start, depth, end), end - 40, depth);
    }

    private static int centre(int index, int count) {
        return (2 * index + 1) * WIDTH / (2 * count);
    }
}
