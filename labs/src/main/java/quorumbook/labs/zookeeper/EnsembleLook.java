package quorumbook.labs.zookeeper;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import quorumbook.labs.Bench;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.labs.history.Event;
import quorumbook.labs.observe.CurrentEpochs;
import quorumbook.labs.observe.ElectionLog;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.observe.Role;
import quorumbook.labs.observe.ServerSight;
import quorumbook.labs.observe.Settling;

/**
 * Looks at an ensemble once it has settled: who serves, how each server voted since it was started, in which epoch it was
 * last. All of it comes from the servers themselves, so that nothing depends on how quick we looked.
 */
final class EnsembleLook {
    static final String SETTLED = "settled";
    private static final String EPOCH = "epoch of ";
    private static final String JOINED = "epoch joined by ";
    private static final String CUT = "server log cut of ";
    private static final String CAME = "zxid that the leader found on ";
    private static final Duration PATIENCE = Duration.ofSeconds(45);
    private static final Duration BETWEEN_LOGS = Duration.ofMillis(200);

    private EnsembleLook() {}

    /** The name under which the last epoch of a server is noted, as it stands on its disk. */
    static String epochOf(NodeId server) {
        return EPOCH + server;
    }

    /** The name under which the epochs are noted with whose leader a server had caught up. */
    static String joinedBy(NodeId server) {
        return JOINED + server;
    }

    /** The name under which it is noted that the server log does not go back to the server's start any more. */
    static String cutOf(NodeId server) {
        return CUT + server;
    }

    /** The name under which the last transactions of such a server are noted that the leader of now has found on it. */
    static String foundOn(NodeId server) {
        return CAME + server;
    }

    /** What each server does, in a word under its name, and whether they had settled. */
    static Map<String, String> situation(Bench bench) throws InterruptedException {
        Rest rest = rest(bench);
        Map<String, String> situation = new LinkedHashMap<>();
        rest.seen().servers().forEach(server -> situation.put(server.node().toString(), word(server)));
        situation.put(SETTLED, Boolean.toString(rest.reached()));
        return situation;
    }

    /**
     * Whether in that {@link #situation} the server leads, and each of the others follows or is down. A leader that wakes from a
     * pause says for a moment that it leads; the one who has replaced it may be paused or cut off just then.
     */
    static boolean leadsAlone(NodeId leader, ClusterSpec spec, Map<String, String> situation) {
        return Boolean.parseBoolean(situation.get(SETTLED))
                && spec.nodes().stream()
                        .map(NodeSpec::id)
                        .allMatch(server -> (server.equals(leader) ? Set.of("leader") : Set.of("follower", "down"))
                                .contains(situation.getOrDefault(server.toString(), "")));
    }

    /** The servers after a wait, and whether they had come to rest. */
    private record Rest(Observation seen, boolean reached) {}

    /** A server answers a moment before it votes, when it was started and when it has lost its leader; then it takes part. */
    private static Rest rest(Bench bench) throws InterruptedException {
        Eventually.Sight<Observation> sight = Settling.await(bench.cluster(), PATIENCE);
        List<NodeSpec> looking = bench.cluster().spec().nodes().stream()
                .filter(node ->
                        sight.value().of(node.id()).filter(EnsembleLook::looks).isPresent())
                .toList();
        boolean voted = Eventually.look(
                        PATIENCE,
                        BETWEEN_LOGS,
                        () -> looking.stream().allMatch(node -> hasVoted(bench, node)),
                        Boolean::booleanValue)
                .satisfied();
        return new Rest(sight.value(), sight.satisfied() && voted);
    }

    private static boolean looks(ServerSight server) {
        return server.role() == Role.LOOKING;
    }

    private static boolean hasVoted(Bench bench, NodeSpec server) {
        return log(bench, server).hasVotedAnew();
    }

    /** The latest epoch that any server has been in, as their disks say; 0 if none has been in one. */
    static long latestEpoch(Cluster cluster) {
        return CurrentEpochs.on(cluster).values().stream()
                .mapToLong(Long::parseLong)
                .max()
                .orElse(0);
    }

    /** {@code leader}, {@code follower}, {@code looking}, {@code down}, {@code paused}… */
    static String word(ServerSight server) {
        boolean asLeft = server.condition() == Condition.RUNNING || server.role() == Role.DOWN;
        return (asLeft ? server.role().name() : server.condition().name()).toLowerCase(Locale.ROOT);
    }

    static List<Event> see(Bench bench) throws InterruptedException {
        Rest rest = rest(bench);
        List<Event> seen = new ArrayList<>();
        seen.add(new Event.Observed(bench.clock().instant(), rest.seen()));
        seen.add(new Event.Noted(bench.clock().instant(), SETTLED, Boolean.toString(rest.reached())));
        Map<NodeSpec, ElectionLog> logs = new LinkedHashMap<>();
        for (NodeSpec server : bench.cluster().spec().nodes()) {
            ElectionLog log = log(bench, server);
            logs.put(server, log);
            seen.addAll(elections(server, log));
        }
        CurrentEpochs.on(bench.cluster())
                .forEach((server, epoch) ->
                        seen.add(new Event.Noted(bench.clock().instant(), epochOf(server), epoch)));
        logs.entrySet().stream()
                .filter(each -> each.getValue().isCut())
                .forEach(each -> seen.addAll(foundByLeader(each.getKey(), rest.seen(), logs)));
        return seen;
    }

    /** A server whose first votes are lost told its leader, too, what it had. */
    private static List<Event> foundByLeader(NodeSpec server, Observation now, Map<NodeSpec, ElectionLog> logs) {
        List<Event> events = new ArrayList<>();
        events.add(new Event.Noted(now.at(), cutOf(server.id()), "true"));
        logs.forEach((leader, log) -> log.meetings().stream()
                .filter(meeting -> meeting.follower() == server.serverId())
                .filter(meeting -> now.of(leader.id())
                        .filter(sight -> sight.role() == Role.LEADER)
                        .isPresent())
                .forEach(meeting -> events.add(new Event.Noted(
                        meeting.at(), foundOn(server.id()), meeting.zxid().toString()))));
        return events;
    }

    /** In the order of their moments, which is that of one server log. */
    private static List<Event> elections(NodeSpec server, ElectionLog log) {
        List<Event> events = new ArrayList<>();
        log.ballots()
                .forEach(ballot -> events.add(new Event.Voted(
                        ballot.at(), server.id(), ballot.round(), ballot.leader(), ballot.zxid(), ballot.epoch())));
        log.reigns().forEach(reign -> events.add(led(server, reign)));
        log.joinings()
                .forEach(joining -> events.add(
                        new Event.Noted(joining.at(), joinedBy(server.id()), Long.toString(joining.epoch()))));
        events.sort(Comparator.comparing(Event::at));
        return events;
    }

    /** Who led before its process was last started. */
    static List<Event> earlierReigns(Bench bench) {
        List<Event> reigns = new ArrayList<>();
        for (NodeSpec server : bench.cluster().spec().nodes()) {
            log(bench, server).earlierReigns().forEach(reign -> reigns.add(led(server, reign)));
        }
        return reigns;
    }

    private static Event led(NodeSpec server, ElectionLog.Reign reign) {
        return new Event.Led(reign.at(), "ensemble", server.id(), reign.epoch());
    }

    private static ElectionLog log(Bench bench, NodeSpec server) {
        List<String> lines = bench.cluster().serverLog(server.id());
        return ElectionLog.of(server.serverId(), lines, bench.clock().instant());
    }
}
