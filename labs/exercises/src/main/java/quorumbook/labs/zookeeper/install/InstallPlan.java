package quorumbook.labs.zookeeper.install;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import quorumbook.labs.cluster.HandInstalled;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.PortRange;
import quorumbook.labs.history.Given;
import quorumbook.labs.kit.Message;

/** The values that the lesson's table requires: each server's folders and ports, and the common tickTime, initLimit and syncLimit. */
record InstallPlan(Given given) {
    static final List<NodeId> SERVERS = List.of(NodeId.zk(1), NodeId.zk(2), NodeId.zk(3));
    static final String HOST = "127.0.0.1";
    private static final List<String> PORT_KINDS = List.of("client", "quorum", "election");
    /** Each port of each server is drawn from its own range of this size, so that no port is drawn twice. */
    private static final int RANGE_SIZE = PortRange.GIVEN.size() / (PORT_KINDS.size() * SERVERS.size());

    static Given draw(long seed) {
        Given.Drawing drawing = Given.from(seed)
                .number("tick", 4, 9)
                .with("tick", tick -> tick + "00")
                .number("init", 8, 15)
                .number("sync", 4, 7)
                .word("folder", home() + "/install-");
        int rangeIndex = 0;
        for (String portKind : PORT_KINDS) {
            for (NodeId server : SERVERS) {
                int first = PortRange.GIVEN.first() + RANGE_SIZE * rangeIndex++;
                drawing.number(portKind + server.number(), first, first + RANGE_SIZE - 1);
            }
        }
        return drawing.done();
    }

    /** This user's parent folder for installations, with a short path. It uses forward slashes, as a backslash is an escape in zoo.cfg. */
    private static String home() {
        String user = System.getProperty("user.name", "learner").replaceAll("[^A-Za-z0-9._-]", "_");
        return Path.of(inAscii(System.getProperty("java.io.tmpdir")), "quorumbook-" + user)
                .toAbsolutePath()
                .toString()
                .replace('\\', '/');
    }

    /**
     * Returns the folder if its path is ASCII, and otherwise a fallback folder, because a server reads zoo.cfg as ISO 8859-1. On Windows,
     * the path of the temporary folder contains the user's name, which may not be ASCII.
     */
    static String inAscii(String temporaryFolder) {
        return US_ASCII.newEncoder().canEncode(temporaryFolder)
                ? temporaryFolder
                : Objects.requireNonNullElse(System.getenv("ProgramData"), "/tmp");
    }

    String folder() {
        return given.value("folder");
    }

    String dataDir(NodeId server) {
        return folder() + "/" + server + "/" + HandInstalled.DATA;
    }

    String dataLogDir(NodeId server) {
        return folder() + "/" + server + "/" + HandInstalled.LOG;
    }

    /** The server's client, quorum and election ports. */
    HandInstalled.Doors ports(NodeId server) {
        return new HandInstalled.Doors(
                given.number("client" + server.number()),
                given.number("quorum" + server.number()),
                given.number("election" + server.number()));
    }

    int tick() {
        return given.number("tick");
    }

    int initLimit() {
        return given.number("init");
    }

    int syncLimit() {
        return given.number("sync");
    }

    /** The server's {@code server.N} line for zoo.cfg, as the table shows it. */
    String serverLine(NodeId server) {
        HandInstalled.Doors ports = ports(server);
        return "server." + server.number() + "=" + HOST + ":" + ports.quorum() + ":" + ports.election();
    }

    static boolean isLoopback(String host) {
        return host.equals(HOST) || host.equals("localhost");
    }

    /** Describes what the table uses this port for; empty if the port is not in the table. */
    Optional<String> purposeOf(int port) {
        Map<Integer, String> purposes = new HashMap<>();
        for (NodeId server : SERVERS) {
            purposes.put(ports(server).client(), Message.of("the client port of {0}", server));
            purposes.put(ports(server).quorum(), Message.of("the quorum port (C) of {0}", server));
            purposes.put(ports(server).election(), Message.of("the election port (D) of {0}", server));
        }
        return Optional.ofNullable(purposes.get(port));
    }

    HandInstalled clusterSpec() {
        return new HandInstalled(
                Path.of(folder()), SERVERS.stream().map(this::ports).toList());
    }
}
