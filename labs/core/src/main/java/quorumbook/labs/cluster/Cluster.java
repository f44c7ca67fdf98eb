package quorumbook.labs.cluster;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import quorumbook.labs.text.Texts;

/**
 * A running cluster of real servers. Verbs return once their effect is proved and throw {@link ClusterException}, with a
 * sentence for the learner, when it cannot be (unknown node, wrong condition, not capable, no effect in time). Verbs on
 * one cluster are serialised; looking is safe from any thread at any time. Ports and data survive stop, kill and start.
 */
public interface Cluster extends Rival.Running {
    ClusterSpec spec();

    /** The backend's name: {@code "processes"} or {@code "containers"}. */
    String runtime();

    Set<Capability> capabilities();

    Condition condition(NodeId node);

    /**
     * Of every node, for whoever asks often. What a verb has done shows at once; what happened unasked may show up to 0.2 s later
     * than in {@link #condition}.
     */
    default Map<NodeId, Condition> conditions() {
        return spec().nodes().stream().map(NodeSpec::id).collect(Collectors.toMap(id -> id, this::condition));
    }

    /** Where a client on this machine reaches the node, the same for the life of the cluster. */
    Endpoint client(NodeId node);

    /** Every voter and observer, as a ZooKeeper connect string; empty text if the shape has no ZooKeeper. */
    @Override
    default String connectString() {
        return addresses(NodeId.Kind.ZK);
    }

    /** Every broker, as Kafka's {@code bootstrap.servers}; empty text if the shape has no Kafka. */
    @Override
    default String bootstrapServers() {
        return addresses(NodeId.Kind.KAFKA);
    }

    private String addresses(NodeId.Kind kind) {
        return String.join(
                ",",
                spec().nodes().stream()
                        .map(NodeSpec::id)
                        .filter(id -> id.kind() == kind)
                        .map(id -> client(id).toString())
                        .toList());
    }

    /** Starts a stopped, killed or dead node; returns when its process runs, not yet when it serves. */
    Proof start(NodeId node);

    /** Asks the server to end (TERM) and sees it gone. */
    default Proof stop(NodeId node) {
        return stop(List.of(node)).get(0);
    }

    /** Asks these servers to end, all at the same time, and sees each gone; the proofs are in the order of the nodes. */
    List<Proof> stop(List<NodeId> nodes);

    /** Ends the server without asking (KILL) and sees it gone. */
    Proof kill(NodeId node);

    /** Freezes the server (STOP): its sockets stay open and nothing answers. */
    Proof pause(NodeId node);

    Proof resume(NodeId node);

    /** Stops and starts. */
    Proof restart(NodeId node);

    /** Empties the data folder of a node that is not running; its configuration and {@code myid} stay. */
    Proof wipe(NodeId node);

    /** Copies the data folder of a node that is not running, as it lies there. */
    Kept keep(NodeId node);

    /**
     * Puts back the data folder that was kept of a node, which is not running now: the node forgets what it has written since.
     *
     * @throws ClusterException also if it has written nothing since
     */
    Proof setBack(Kept kept);

    /** Cuts a file in the data folder of a node that is not running to that many bytes. */
    default Proof truncate(NodeId node, String path, int length) {
        throw new ClusterException(Texts.of("The runtime {0} cannot truncate files.", runtime()));
    }

    /** Cuts every link of the node to its peers; clients of ours can still ask it what it believes. */
    Proof isolate(NodeId node);

    /** Heals what {@link #isolate}, {@link #cut} or {@link #delay} did to the node. */
    Proof rejoin(NodeId node);

    /** Cuts the one link between two nodes, in both directions; {@link #rejoin} of either heals it. The first must run. */
    Proof cut(NodeId one, NodeId other);

    /** Lets all that two nodes tell each other arrive that much later; {@link #rejoin} of either heals it. */
    Proof delay(NodeId one, NodeId other, Duration by);

    /**
     * Waits until the cluster serves as its shape promises: a quorum formed, every running ZooKeeper server serving, and a
     * client's sync served by one of them; all running brokers registered and a partition writable for Kafka. Returns at
     * once when nothing runs in a shape that is stopped at first.
     *
     * @throws ClusterException naming the node, what was awaited, and the last lines of its server log
     */
    void awaitReady(Duration deadline, Progress progress);

    /** The last lines of the node's server log, oldest first; empty before its first start. */
    List<String> serverLog(NodeId node, int lines);

    /** As much of the node's server log as anybody needs who looks for what happened since its first start. */
    default List<String> serverLog(NodeId node) {
        return serverLog(node, 20_000);
    }

    /**
     * A file of the node's data folder, such as {@code version-2/currentEpoch}; empty if there is none.
     *
     * @param path relative to the data folder, with forward slashes
     */
    Optional<byte[]> dataFile(NodeId node, String path);

    /** The beginning of a data file that may be too large for the heap. */
    default Optional<byte[]> dataFileStart(NodeId node, String path, int maxBytes) {
        return dataFile(node, path).map(all -> Arrays.copyOf(all, Math.min(all.length, maxBytes)));
    }

    /**
     * The size in bytes of each {@link #dataFile} below a folder, by its path in that folder. The node need not run.
     *
     * @param folder relative to the data folder; empty for the data folder itself
     */
    default Map<String, Long> dataFiles(NodeId node, String folder) {
        throw new ClusterException(Texts.of("The runtime {0} cannot list files.", runtime()));
    }

    /** The size of a {@link #dataFile} in bytes; empty if there is none, or if the runtime would have to read it. */
    default OptionalLong dataFileSize(NodeId node, String path) {
        return OptionalLong.empty();
    }

    /** The node's configuration file, as written. */
    String configuration(NodeId node);

    /** The node's configuration file as it was when the cluster was created. */
    default String originalConfiguration(NodeId node) {
        return configuration(node);
    }

    /** Replaces the node's configuration file. The server reads it at its next start. */
    default Proof configure(NodeId node, String text) {
        throw new ClusterException(Texts.of("The runtime {0} cannot change configuration files.", runtime()));
    }

    /** Ends every server and removes every trace. Never throws for a server that is gone already. */
    @Override
    void close();
}
