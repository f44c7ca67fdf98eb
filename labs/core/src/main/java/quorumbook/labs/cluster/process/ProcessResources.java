package quorumbook.labs.cluster.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import quorumbook.labs.cluster.ClientPorts;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.Folders;
import quorumbook.labs.cluster.HandInstalled;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.labs.cluster.config.ConfigWriter;
import quorumbook.labs.cluster.config.Layout;
import quorumbook.labs.cluster.config.NodeAddresses;
import quorumbook.labs.cluster.config.NodeFiles;
import quorumbook.labs.text.Texts;

/** The folder, ports, links and configuration files of one cluster, prepared before any server starts. */
final class ProcessResources {
    private static final String DATA = "data";
    private static final String KEPT = "kept";

    private final ClusterSpec spec;
    private final Path folder;
    private final ConfigWriter writer;
    private final Commands commands;
    private final List<Node> nodes;
    private final Links links;
    private volatile boolean cleared;

    private ProcessResources(
            ClusterSpec spec, Path folder, ConfigWriter writer, Commands commands, List<Node> nodes, Links links) {
        this.spec = spec;
        this.folder = folder;
        this.writer = writer;
        this.commands = commands;
        this.nodes = nodes;
        this.links = links;
    }

    static ProcessResources prepare(
            ClusterSpec spec,
            Path folder,
            ConfigWriter writer,
            Commands commands,
            PidFiles pids,
            ClientPorts clientPorts)
            throws IOException {
        Ports ports = new Ports(new Random());
        List<Node> nodes = new ArrayList<>();
        Map<NodeId, NodeAddresses> ensemble = new LinkedHashMap<>();
        for (NodeSpec node : spec.nodes()) {
            Path home = folder.resolve(node.id().toString());
            if (spec instanceof HandInstalled theirs) {
                Disk disk = new Disk.Others(theirs, node.id());
                nodes.add(new Node(node, home, disk, NodePorts.claim(theirs.doors(node.id())), pids));
                continue;
            }
            NodePorts own = NodePorts.reserve(node.software(), ports, clientPorts.preferredFor(node.id()));
            nodes.add(new Node(node, home, new Disk.Own(home.resolve(DATA)), own, pids));
            if (node.id().kind() == NodeId.Kind.ZK && Links.arePossibleIn(spec)) {
                ensemble.put(node.id(), own.address());
            }
        }
        return new ProcessResources(spec, folder, writer, commands, List.copyOf(nodes), Links.between(ensemble));
    }

    /** Writes each server's files, unless the learner installs the servers. */
    void lay() throws IOException {
        for (Node node : nodes) {
            if (!(spec instanceof HandInstalled)) {
                node.lay(files(node));
            }
        }
    }

    /**
     * For a hand-installed server, copies the learner's current configuration into the node's own folder. So any files that the server
     * writes next to its configuration do not end up in the learner's folder.
     */
    void takeOver(Node node) throws IOException {
        if (spec instanceof HandInstalled theirs) {
            Path configuration = theirs.configuration(node.id());
            if (!Files.isRegularFile(configuration)) {
                throw new ClusterException(
                        Texts.of("{0} cannot start: there is no file {1}.", node.id(), configuration));
            }
            node.lay(configuration, files(node));
        }
    }

    ClusterSpec spec() {
        return spec;
    }

    List<Node> nodes() {
        return nodes;
    }

    Node node(NodeId id) {
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst().orElseThrow();
    }

    Path copyFolder() {
        return folder.resolve(KEPT);
    }

    Links links() {
        return links;
    }

    List<String> command(Node node) {
        return commands.start(node.spec(), files(node));
    }

    NodeFiles files(Node node) {
        return writer.files(
                node.id(),
                new Layout("./" + DATA, Node.serverLog(), node.ports().address(), seen(node)));
    }

    String configuration(Node node) throws IOException {
        return spec instanceof HandInstalled ? files(node).text() : Files.readString(configurationFile(node));
    }

    Path configurationFile(Node node) {
        return spec instanceof HandInstalled theirs
                ? theirs.configuration(node.id())
                : folder.resolve(node.id().toString()).resolve(files(node).name());
    }

    private Map<NodeId, NodeAddresses> seen(Node viewer) {
        Map<NodeId, NodeAddresses> seen = new HashMap<>();
        nodes.forEach(node -> seen.put(node.id(), node.ports().address()));
        if (viewer.id().kind() == NodeId.Kind.ZK && Links.arePossibleIn(spec)) {
            seen.putAll(links.seenBy(viewer.id()));
        }
        return seen;
    }

    boolean isCleared() {
        return cleared;
    }

    /**
     * Kills all servers, closes the links and deletes the cluster's folder. It waits for that even if the thread was already interrupted.
     */
    void clear() {
        cleared = true;
        nodes.forEach(Node::end);
        links.close();
        boolean interrupted = Thread.interrupted();
        try {
            for (Node node : nodes) {
                node.awaitEnd();
            }
            Folders.deleteWithEmptyParent(folder);
        } catch (InterruptedException e) {
            interrupted = true;
        } catch (IOException e) {
            throw new ClusterException(
                    Texts.of("Cannot remove {0} ({1}). It can be deleted.", folder, e.getMessage()), e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    Path folder() {
        return folder;
    }
}
