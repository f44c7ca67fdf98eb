package quorumbook.repl.workbook.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Event;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.observe.Role;
import quorumbook.labs.observe.ServerSight;
import quorumbook.labs.observe.StoredTree;
import quorumbook.labs.observe.Zxid;
import quorumbook.labs.text.Texts;

/** Reads votes, epochs and the znode tree from the servers' files, so it sends no request to a server. Not thread-safe. */
final class ZooKeeperFilePoller {
    private static final String FOLDER = "version-2/";
    /** A limit is needed, because the files are read into the workbook's small heap. */
    private static final long MAX_BYTES = 24L << 20;

    private final Cluster cluster;
    private final Recording recording;
    private final Instant since;
    private final Map<NodeId, ServerLogReader> logs = new LinkedHashMap<>();
    /** The observation of the leader that the drawn tree fully reflects. While the leader's state equals it, the tree is not read again. */
    private Optional<ServerSight> fullyReadLeaderState = Optional.empty();

    private Optional<StoredTree> lastRead = Optional.empty();
    private ZnodeTree drawnTree = ZnodeTree.unavailable("");
    private long bytesRead;
    private boolean tooLarge;

    /** @param since the time from which votes are read; earlier votes are already recorded, or belong to another attempt */
    ZooKeeperFilePoller(Cluster cluster, Recording recording, Instant since) {
        this.cluster = cluster;
        this.recording = recording;
        this.since = since;
        cluster.spec().nodes().stream()
                .filter(node -> node.id().kind() == NodeId.Kind.ZK)
                .forEach(node -> logs.put(node.id(), new ServerLogReader(cluster, node)));
    }

    void poll(Observation observation) {
        List<Event.Voted> votes = logs.values().stream()
                .flatMap(log -> log.read().stream())
                .filter(vote -> vote.at().isAfter(since))
                .sorted(Comparator.comparing(Event::at))
                .toList();
        if (!votes.isEmpty()) {
            Instant now = Instant.now();
            logs.keySet().stream()
                    .filter(server -> cluster.condition(server) == Condition.STOPPED)
                    .forEach(server -> recording.stopped(server, now));
            votes.forEach(recording::happened);
        }
        for (NodeId server : logs.keySet()) {
            recording.epochRead(
                    server,
                    cluster.dataFile(server, FOLDER + "currentEpoch")
                            .map(bytes -> new String(bytes, UTF_8).strip())
                            .filter(text -> text.matches("\\d{1,10}")));
        }
        // The zxid of an older observation may be from before the cluster was cleaned for this attempt.
        if (observation.at().isBefore(since)) {
            return;
        }
        observation.servers().stream()
                .filter(server -> server.role() == Role.LEADER || server.role() == Role.STANDALONE)
                .filter(server -> server.lastZxid().isPresent())
                // Take the leader with the highest zxid, because an isolated leader may not know yet that it has a
                // successor.
                .max(Comparator.comparing(server -> server.lastZxid().orElseThrow()))
                .ifPresent(leader -> updateTree(leader, observation.at()));
    }

    private void updateTree(ServerSight leader, Instant at) {
        Optional<StoredTree> before = lastRead;
        if (!tooLarge && !fullyReadLeaderState.equals(Optional.of(leader))) {
            try {
                readTree(leader);
            } catch (TooLargeException e) {
                tooLarge = true;
                drawnTree = ZnodeTree.unavailable(Texts.of(
                        "The tree is not drawn: the data files of {0} exceed {1} MB. Use zk ls.",
                        leader.node(), MAX_BYTES >> 20));
            }
        }
        Optional<StoredTree> after = lastRead;
        boolean changed = before.isPresent() && after.isPresent() && !before.equals(after);
        recording.treeRead(
                drawnTree,
                at,
                changed ? ZnodeTree.changes(before.get().znodes(), after.get().znodes()) : List.of());
    }

    private void readTree(ServerSight leader) {
        NodeId node = leader.node();
        Zxid committed = leader.lastZxid().orElseThrow();
        bytesRead = 0;
        Optional<StoredTree> tree = StoredTree.read(
                Objects.requireNonNull(logs.get(node)).dataFiles(), file -> dataFile(node, file), committed);
        if (tree.isEmpty()) {
            drawnTree = ZnodeTree.unavailable(
                    Texts.of("The tree is not drawn: no snapshot of {0} was found. Use zk ls.", node));
            return;
        }
        // The tree is complete if it has the committed zxid, or if that zxid is the first of an epoch, which is not a
        // transaction. The files may lag, because a transaction can be committed before the leader has written it.
        boolean complete = committed.counter() == 0 || tree.get().zxid().equals(committed);
        fullyReadLeaderState = complete ? Optional.of(leader) : Optional.empty();
        lastRead = tree;
        drawnTree = ZnodeTree.of(
                Texts.of(
                        complete
                                ? "From the data files of {0}, up to zxid {1}."
                                : "From the data files of {0}, up to zxid {1}. Later transactions are missing there.",
                        node,
                        tree.get().zxid()),
                tree.get().znodes());
    }

    private Optional<byte[]> dataFile(NodeId node, String file) {
        if (bytesRead + cluster.dataFileSize(node, FOLDER + file).orElse(0) > MAX_BYTES) {
            throw new TooLargeException();
        }
        Optional<byte[]> content = cluster.dataFile(node, FOLDER + file);
        bytesRead += content.map(bytes -> bytes.length).orElse(0);
        if (bytesRead > MAX_BYTES) {
            throw new TooLargeException();
        }
        return content;
    }

    private static final class TooLargeException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }
}
