package quorumbook.labs.zookeeper.splitbrain;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Actions;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.observe.Role;

/**
 * The server list that each running server has read at its start. A server follows only a server in its own list, and a leader
 * needs a majority of its own list.
 */
record ServerLists(Map<String, List<String>> byServer) {
    /** The server list in a server's configuration file, recorded before each start. The list applies only if that start succeeds. */
    static final Note<List<String>> LIST_IN_CONFIG_FILE = Note.words("server list of ", " ");

    static final List<String> ORIGINAL_SERVERS = List.of("zk1", "zk2", "zk3");
    static final List<String> ALL_SERVERS = List.of("zk1", "zk2", "zk3", "zk4", "zk5");

    /** A possible quorum: the servers that would work under one leader, including it, and the size of that leader's server list. */
    record Quorum(List<String> servers, String leader, int listSize) {}

    /** The lists after all actions in the evidence. A paused or isolated server still counts, because it can continue at any time. */
    static ServerLists after(Evidence evidence) {
        Map<String, List<String>> lists = new TreeMap<>();
        ORIGINAL_SERVERS.forEach(server -> lists.put(server, ORIGINAL_SERVERS));
        for (Event.Done action : evidence.actions().all()) {
            String server = Actions.node(action).toString();
            switch (Actions.verb(action)) {
                case STARTED, RESTARTED ->
                    lists.put(server, evidence.before(action).get(LIST_IN_CONFIG_FILE.of(server)));
                case STOPPED, KILLED -> lists.remove(server);
                default -> {}
            }
        }
        return new ServerLists(lists);
    }

    List<String> of(String server) {
        return byServer.getOrDefault(server, List.of());
    }

    /** Two quorums without a common server, if some split of the network into two sides leaves a quorum on each side. */
    Optional<List<Quorum>> disjointQuorums() {
        return IntStream.range(0, 1 << ALL_SERVERS.size())
                .mapToObj(cut -> Stream.of(cut, ~cut)
                        .flatMap(bits -> quorumAmong(side(bits)).stream())
                        .toList())
                .filter(quorums -> quorums.size() == 2)
                .findFirst();
    }

    private static List<String> side(int bits) {
        return ALL_SERVERS.stream()
                .filter(server -> (bits & (1 << ALL_SERVERS.indexOf(server))) != 0)
                .toList();
    }

    private Optional<Quorum> quorumAmong(List<String> servers) {
        return servers.stream()
                .flatMap(leader -> quorumOf(leader, servers).stream())
                .findFirst();
    }

    private Optional<Quorum> quorumOf(String leader, List<String> servers) {
        List<String> supporters = of(leader).stream()
                .filter(servers::contains)
                .filter(server -> of(server).contains(leader))
                .toList();
        return isMajorityFor(leader, supporters)
                ? Optional.of(new Quorum(supporters, leader, of(leader).size()))
                : Optional.empty();
    }

    private boolean isMajorityFor(String server, List<String> group) {
        return of(server).stream().filter(group::contains).count() > of(server).size() / 2;
    }

    /** Whether each leader has its quorum, and no other server can join a leader or elect one. There may be two leaders. */
    boolean haveSettled(Observation observation) {
        List<String> leaders = withRole(observation, Role.LEADER);
        List<String> serving = withRole(observation, Role.LEADER, Role.FOLLOWER);
        List<String> looking = withRole(observation, Role.LOOKING);
        List<String> electing = looking.stream()
                .filter(server -> isMajorityFor(server, looking))
                .toList();
        return serving.size() + looking.size()
                        == withRole(observation, Role.values()).size()
                && leaders.stream().allMatch(leader -> quorumOf(leader, serving).isPresent())
                && (leaders.size() < 2 || disjointQuorums().isPresent())
                && serving.stream().allMatch(server -> listsAny(server, leaders))
                && looking.stream().noneMatch(server -> listsAny(server, leaders) && isMajorityFor(server, serving))
                && quorumAmong(electing).isEmpty();
    }

    private boolean listsAny(String server, List<String> others) {
        return others.stream().anyMatch(of(server)::contains);
    }

    static List<String> withRole(Observation observation, Role... roles) {
        return observation.servers().stream()
                .filter(server -> server.condition() == Condition.RUNNING)
                .filter(server -> List.of(roles).contains(server.role()))
                .map(server -> server.node().toString())
                .toList();
    }
}
