package quorumbook.labs.cluster.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.Endpoint;
import quorumbook.labs.cluster.HandInstalled;
import quorumbook.labs.cluster.Kept;
import quorumbook.labs.cluster.LinkVerb;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.PortTaken;
import quorumbook.labs.cluster.Progress;
import quorumbook.labs.cluster.Proof;
import quorumbook.labs.cluster.Together;
import quorumbook.labs.cluster.Truncation;
import quorumbook.labs.cluster.VerbRules;
import quorumbook.labs.cluster.ready.Readiness;
import quorumbook.labs.text.Texts;

/** A cluster of child processes: each verb looks whether it makes sense, acts, and brings back what it saw. */
final class ProcessCluster implements Cluster {
    private final ProcessResources resources;
    private final Set<Capability> capabilities;
    private final Consumer<ProcessCluster> whenClosed;
    private final Map<NodeId, Node> nodes = new LinkedHashMap<>();
    private final VerbRules rules = new VerbRules(this);
    private final ReentrantLock verbs = new ReentrantLock();

    ProcessCluster(ProcessResources resources, Set<Capability> capabilities, Consumer<ProcessCluster> whenClosed) {
        this.resources = resources;
        this.capabilities = capabilities;
        this.whenClosed = whenClosed;
        resources.nodes().forEach(node -> nodes.put(node.id(), node));
    }

    /** What a verb does once its condition holds; brings back the evidence. */
    private interface Act {
        List<String> on(Node node) throws IOException, InterruptedException;
    }

    @Override
    public ClusterSpec spec() {
        return resources.spec();
    }

    @Override
    public String runtime() {
        return ProcessBackend.NAME;
    }

    @Override
    public Set<Capability> capabilities() {
        return capabilities;
    }

    @Override
    public Condition condition(NodeId id) {
        Condition condition = node(id).condition();
        return condition == Condition.RUNNING && resources.isolations().isIsolated(id) ? Condition.ISOLATED : condition;
    }

    @Override
    public Endpoint client(NodeId id) {
        Node node = node(id);
        return id.kind() == NodeId.Kind.CONTROLLER
                ? node.ports().address().votes()
                : node.ports().address().client();
    }

    @Override
    public Proof start(NodeId id) {
        return verb("started", id, rules::mustNotRun, this::start);
    }

    private List<String> start(Node node) throws IOException, InterruptedException {
        resources.takeOver(node);
        List<String> evidence = node.start(resources.command(node));
        if (resources.isCleared()) {
            // close() did not wait for us, and has ended all that ran when it looked.
            node.end();
        }
        return evidence;
    }

    @Override
    public List<Proof> stop(List<NodeId> ids) {
        return verb("stopped", ids, rules::mustListen, Node::stop);
    }

    @Override
    public Proof kill(NodeId id) {
        return verb("killed", id, rules::mustRun, Node::kill);
    }

    @Override
    public Proof pause(NodeId id) {
        mustBePausable();
        return verb("paused", id, rules::mustListen, Node::pause);
    }

    @Override
    public Proof resume(NodeId id) {
        return verb("resumed", id, rules::mustBePaused, Node::resume);
    }

    @Override
    public Proof restart(NodeId id) {
        return verb("restarted", id, rules::mustListen, node -> {
            List<String> evidence = new ArrayList<>(node.stop());
            evidence.addAll(start(node));
            return evidence;
        });
    }

    @Override
    public Proof wipe(NodeId id) {
        return verb("wiped", id, rules::mustNotRun, node -> node.wipe(resources.files(node)));
    }

    @Override
    public Kept keep(NodeId id) {
        Path copy = resources.copies().next(id);
        return new Kept(copy, verb("kept", id, rules::mustNotRun, node -> Copies.keep(node.disk(), copy)));
    }

    @Override
    public Proof setBack(Kept kept) {
        return verb(
                "set back",
                kept.node(),
                rules::mustNotRun,
                node -> resources.copies().setBack(node.disk(), kept));
    }

    @Override
    public Proof truncate(NodeId id, String path, int length) {
        return verb(
                "truncated",
                id,
                rules::mustNotRun,
                node -> Truncation.of(
                        this,
                        id,
                        path,
                        length,
                        shorter -> Files.write(node.disk().data().resolve(path), shorter)));
    }

    @Override
    public Proof isolate(NodeId id) {
        mustBeIsolable(id, Capability.ISOLATE_ZOOKEEPER);
        return verb(
                "isolated", id, rules::mustRun, node -> resources.isolations().isolate(id));
    }

    @Override
    public Proof rejoin(NodeId id) {
        return verb("rejoined", id, node -> {}, node -> resources.isolations().rejoin(id));
    }

    @Override
    public Proof cut(NodeId one, NodeId other) {
        mustBeIsolable(one, Capability.CUT_ZOOKEEPER_LINK);
        mustBeIsolable(other, Capability.CUT_ZOOKEEPER_LINK);
        return verb(
                LinkVerb.CUT_FROM_PEER.id() + other,
                one,
                rules::mustRun,
                node -> resources.isolations().cut(one, other));
    }

    @Override
    public Proof delay(NodeId one, NodeId other, Duration by) {
        mustBeIsolable(one, Capability.DELAY_ZOOKEEPER_LINK);
        mustBeIsolable(other, Capability.DELAY_ZOOKEEPER_LINK);
        return verb(
                Texts.of("late for {0}", other),
                one,
                rules::mustRun,
                node -> resources.isolations().delay(one, other, by));
    }

    @Override
    public void awaitReady(Duration deadline, Progress progress) {
        try {
            Readiness.await(this, deadline, progress);
        } catch (ClusterException e) {
            throw nodes.values().stream()
                    .filter(Node::foundPortTaken)
                    .findFirst()
                    .<ClusterException>map(node -> overtaken(node, e))
                    .orElse(e);
        }
    }

    private static PortTaken overtaken(Node node, ClusterException e) {
        return new PortTaken(
                Texts.of(
                        "Another program took a port of {0} before it could. /reset tries other ports. {1}",
                        node.id(), e.getMessage()),
                e);
    }

    @Override
    public List<String> serverLog(NodeId id, int lines) {
        try {
            return node(id).serverLog(lines);
        } catch (IOException e) {
            throw new ClusterException(Texts.of("Cannot read the server log of {0} ({1}).", id, e.getMessage()), e);
        }
    }

    @Override
    public Optional<byte[]> dataFile(NodeId id, String path) {
        try {
            return node(id).dataFile(path);
        } catch (IOException e) {
            throw new ClusterException(Texts.of("Cannot read {0} of {1} ({2}).", path, id, e.getMessage()), e);
        }
    }

    @Override
    public Map<String, Long> dataFiles(NodeId id, String folder) {
        try {
            return node(id).dataFiles(folder);
        } catch (IOException e) {
            throw new ClusterException(Texts.of("Cannot read {0} of {1} ({2}).", folder, id, e.getMessage()), e);
        }
    }

    @Override
    public OptionalLong dataFileSize(NodeId id, String path) {
        return node(id).dataFileSize(path);
    }

    @Override
    public String configuration(NodeId id) {
        try {
            return resources.configuration(node(id));
        } catch (IOException e) {
            throw new ClusterException(Texts.of("Cannot read the configuration of {0} ({1}).", id, e.getMessage()), e);
        }
    }

    @Override
    public String originalConfiguration(NodeId id) {
        return resources.files(node(id)).text();
    }

    @Override
    public Proof configure(NodeId id, String text) {
        return verb("configured", id, any -> {}, node -> {
            Path file = Files.writeString(resources.configurationFile(node), text);
            return List.of(Texts.of("{0} was written", file.getFileName()));
        });
    }

    @Override
    public void close() {
        // Only then: a JVM that is shutting down waits for those that are open, not for those that are half closed.
        resources.clear();
        whenClosed.accept(this);
    }

    private Proof verb(String past, NodeId id, Consumer<NodeId> condition, Act act) {
        return verb(past, List.of(id), condition, act).get(0);
    }

    private List<Proof> verb(String past, List<NodeId> ids, Consumer<NodeId> condition, Act act) {
        ids.forEach(this::node);
        verbs.lock();
        try {
            if (resources.isCleared()) {
                throw new ClusterException("This cluster has been closed; /reset brings up another.");
            }
            ids.forEach(condition);
            return Together.map(ids, id -> proof(past, id, act));
        } finally {
            verbs.unlock();
        }
    }

    private Proof proof(String past, NodeId id, Act act) {
        try {
            return new Proof(id, past, Instant.now(), act.on(node(id)));
        } catch (IOException e) {
            throw new ClusterException(
                    Texts.of("{0} was not {1}: {2}. Is the disk full, or the folder gone?", id, past, e.getMessage()),
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException(Texts.of("Interrupted before it was seen that {0} was {1}.", id, past), e);
        }
    }

    private Node node(NodeId id) {
        return Objects.requireNonNull(nodes.get(resources.spec().node(id).id()));
    }

    private void mustBePausable() {
        if (!capabilities.contains(Capability.PAUSE)) {
            throw new ClusterException(
                    "The process runtime cannot freeze a process on this machine. Try --runtime containers.");
        }
    }

    private void mustBeIsolable(NodeId id, Capability capability) {
        node(id);
        if (id.kind() != NodeId.Kind.ZK) {
            throw new ClusterException(Texts.of(
                    "The process runtime cannot cut {0} off from its peers: Kafka's nodes tell everybody the"
                            + " same address. Try --runtime containers, or /pause {1}.",
                    id, id));
        }
        if (spec().isReconfigurable()) {
            throw new ClusterException(
                    "The process runtime cannot isolate the servers of an ensemble with dynamic reconfiguration. Try /pause.");
        }
        if (!capabilities.contains(capability)) {
            String why = spec() instanceof HandInstalled ? "its links are those that you wrote" : "it has no peers";
            throw new ClusterException(Texts.of("The process runtime cannot cut off {0}: {1}.", id, why));
        }
    }
}
