package quorumbook.labs.cluster.container;

import com.github.dockerjava.api.exception.DockerException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.Endpoint;
import quorumbook.labs.cluster.Kept;
import quorumbook.labs.cluster.LinkVerb;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Progress;
import quorumbook.labs.cluster.Proof;
import quorumbook.labs.cluster.Together;
import quorumbook.labs.cluster.Truncation;
import quorumbook.labs.cluster.VerbRules;
import quorumbook.labs.cluster.ready.Readiness;
import quorumbook.labs.text.Texts;

/** A cluster whose nodes are containers. */
final class ContainerCluster implements Cluster {
    private final ContainerResources resources;
    private final Set<Capability> capabilities;
    private final Conditions conditions;
    private final EffectVerifier verifier;
    private final VerbRules rules = new VerbRules(this);
    private final ReentrantLock verbs = new ReentrantLock();

    /** Of created nodes, none of them started. */
    ContainerCluster(Engine engine, ContainerResources resources, Set<Capability> capabilities) {
        this.resources = resources;
        this.capabilities = capabilities;
        this.verifier = new EffectVerifier(resources.networks(), Clock.systemUTC());
        this.conditions = new Conditions(engine, resources);
    }

    /** Starts every node at once; for a launch. */
    void startAll() {
        Together.map(
                resources.nodes().stream()
                        .filter(node -> !spec().isSpare(node.id()))
                        .toList(),
                node -> {
                    node.start();
                    conditions.wantUp(node);
                    return node;
                });
    }

    @Override
    public ClusterSpec spec() {
        return resources.spec();
    }

    @Override
    public String runtime() {
        return ContainerBackend.NAME;
    }

    @Override
    public Set<Capability> capabilities() {
        return capabilities;
    }

    @Override
    public Condition condition(NodeId id) {
        return conditions.of(node(id));
    }

    @Override
    public Map<NodeId, Condition> conditions() {
        return conditions.ofAll();
    }

    @Override
    public Endpoint client(NodeId id) {
        return new Endpoint("127.0.0.1", node(id).containerSpec().port());
    }

    @Override
    public Proof start(NodeId id) {
        return verb("started", id, rules::mustNotRun, this::start);
    }

    private List<String> start(ContainerNode node) {
        node.start();
        conditions.wantUp(node);
        // A new start is a new network namespace, perhaps a new address: what was cut must be cut again.
        resources.restore(node.id());
        return verifier.started(node);
    }

    @Override
    public List<Proof> stop(List<NodeId> ids) {
        return verb("stopped", ids, rules::mustListen, this::stop);
    }

    private List<String> stop(ContainerNode node) {
        end(node, ContainerNode::stop);
        return verifier.ended(node, "stopped");
    }

    @Override
    public Proof kill(NodeId id) {
        return verb("killed", id, rules::mustRun, node -> {
            end(node, ContainerNode::kill);
            return verifier.ended(node, "killed");
        });
    }

    /** Stops the node, with so many seconds to end in good order. */
    void end(NodeId id, int seconds) {
        end(node(id), node -> node.stop(seconds));
    }

    private void end(ContainerNode node, Consumer<ContainerNode> how) {
        // Before, so that nobody who looks meanwhile sees a death that nobody asked for.
        conditions.wantDown(node);
        how.accept(node);
    }

    @Override
    public Proof pause(NodeId id) {
        return verb("paused", id, rules::mustListen, node -> {
            node.pause();
            return verifier.paused(node);
        });
    }

    @Override
    public Proof resume(NodeId id) {
        return verb("resumed", id, rules::mustBePaused, node -> {
            node.resume();
            return verifier.running(node, "resumed");
        });
    }

    @Override
    public Proof restart(NodeId id) {
        return verb("restarted", id, rules::mustListen, node -> {
            List<String> evidence = new ArrayList<>(stop(node));
            evidence.addAll(start(node));
            return evidence;
        });
    }

    @Override
    public Proof wipe(NodeId id) {
        return verb("wiped", id, rules::mustNotRun, node -> verifier.wiped(node, node.wipe()));
    }

    @Override
    public Kept keep(NodeId id) {
        Path copy = resources.copies().next(id);
        return new Kept(copy, verb("kept", id, rules::mustNotRun, node -> Copies.keep(node, copy)));
    }

    @Override
    public Proof setBack(Kept kept) {
        return verb(
                "set back",
                kept.node(),
                rules::mustNotRun,
                node -> resources.copies().setBack(node, kept));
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
                        shorter -> node.put(Map.of(node.containerSpec().layout().data() + "/" + path, shorter))));
    }

    @Override
    public Proof isolate(NodeId id) {
        mustBeAble(id, Capability.ISOLATE_ZOOKEEPER, Capability.ISOLATE_KAFKA, "it has no peers");
        return verb("isolated", id, rules::mustRun, node -> {
            resources.isolations().isolate(node);
            return verifier.isolated(node);
        });
    }

    @Override
    public Proof rejoin(NodeId id) {
        return verb("rejoined", id, any -> {}, node -> {
            List<String> healed = new ArrayList<>(resources.heal(id));
            healed.addAll(resources.isolations().rejoin(node));
            if (healed.isEmpty()) {
                throw new ClusterException(Texts.of("{0} is not isolated, and no link of it is cut.", id));
            }
            return verifier.rejoined(node, healed);
        });
    }

    @Override
    public Proof cut(NodeId one, NodeId other) {
        for (NodeId id : List.of(one, other)) {
            mustBeAble(
                    node(id).id(),
                    Capability.CUT_ZOOKEEPER_LINK,
                    Capability.CUT_KAFKA_LINK,
                    "that takes the image of Kafka, which is not here, and a peer");
        }
        return verb(LinkVerb.CUT_FROM_PEER.id() + other, one, rules::mustRun, node -> {
            rules.mustRun(other);
            return resources.cut(one, other);
        });
    }

    /** No image that is used here has the command for that. */
    @Override
    public Proof delay(NodeId one, NodeId other, Duration by) {
        throw new ClusterException(Texts.of(
                "The container runtime cannot slow down the link between {0} and {1}. Try --runtime processes.",
                one, other));
    }

    @Override
    public void awaitReady(Duration deadline, Progress progress) {
        Readiness.await(this, deadline, progress);
    }

    @Override
    public List<String> serverLog(NodeId id, int lines) {
        return node(id).log(lines);
    }

    @Override
    public Optional<byte[]> dataFile(NodeId id, String path) {
        return node(id).dataFile(path);
    }

    @Override
    public Map<String, Long> dataFiles(NodeId id, String folder) {
        return node(id).dataFiles(folder);
    }

    @Override
    public String configuration(NodeId id) {
        return node(id).configuration();
    }

    @Override
    public String originalConfiguration(NodeId id) {
        return node(id).containerSpec().files().text();
    }

    @Override
    public Proof configure(NodeId id, String text) {
        return verb("configured", id, any -> {}, node -> {
            node.configure(text);
            return List.of(
                    Texts.of("{0} was written", node.containerSpec().files().name()));
        });
    }

    @Override
    public void close() {
        resources.clear();
    }

    private Proof verb(
            String past, NodeId id, Consumer<NodeId> condition, Function<ContainerNode, List<String>> effect) {
        return verb(past, List.of(id), condition, effect).get(0);
    }

    private List<Proof> verb(
            String past, List<NodeId> ids, Consumer<NodeId> condition, Function<ContainerNode, List<String>> effect) {
        ids.forEach(this::node);
        verbs.lock();
        try {
            if (resources.isCleared()) {
                throw new ClusterException("This cluster has been closed; /reset brings up another.");
            }
            ids.forEach(condition);
            return Together.map(ids, id -> proof(past, id, effect));
        } finally {
            conditions.mayHaveChanged();
            verbs.unlock();
        }
    }

    private Proof proof(String past, NodeId id, Function<ContainerNode, List<String>> effect) {
        try {
            Instant began = verifier.clock().instant();
            return new Proof(id, past, began, effect.apply(node(id)));
        } catch (DockerException e) {
            throw new ClusterException(
                    Texts.of(
                            "{0} was not {1}; the Docker engine says: {2}",
                            id, past, String.valueOf(e.getMessage()).strip()),
                    e);
        }
    }

    private void mustBeAble(NodeId id, Capability zooKeeper, Capability kafka, String why) {
        node(id);
        if (!capabilities.contains(id.kind() == NodeId.Kind.ZK ? zooKeeper : kafka)) {
            throw new ClusterException(Texts.of("The container runtime cannot cut off {0} here: {1}.", id, why));
        }
    }

    private ContainerNode node(NodeId id) {
        return resources.node(id);
    }
}
