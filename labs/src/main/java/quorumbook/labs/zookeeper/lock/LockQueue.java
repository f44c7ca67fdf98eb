package quorumbook.labs.zookeeper.lock;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import quorumbook.labs.Bench;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.history.Znode;
import quorumbook.labs.kit.Znodes;
import quorumbook.labs.observe.Watches;
import quorumbook.labs.probe.SessionProbe;
import quorumbook.labs.workload.TreeWalk;

/** The lock as the server knows it: the queue, the watches on it, and the number of notifications sent. */
final class LockQueue {
    /** The name of the lock's own znode among those of its queue. */
    static final String ITSELF = ".";

    /** Sequence numbers used up in advance, which exposes a program that numbers its znode by counting the queue. */
    private static final int NUMBERS_USED = 3;

    private final String lock;
    private final Bench bench;
    private final ZooKeeper client;
    private final long otherChildWatches;

    /** @param session 0 for a persistent znode */
    record Place(String name, long session) {}

    /** How many watchers the server has notified of a deletion, and of changed children. */
    record Told(long deleted, long children) {}

    LockQueue(String lock, Bench bench) throws KeeperException, InterruptedException {
        this.lock = lock;
        this.bench = bench;
        this.client = bench.zooKeeper();
        for (int number = 0; number < NUMBERS_USED; number++) {
            Znodes.delete(bench, Znodes.create(bench, lock + "/", "", CreateMode.PERSISTENT_SEQUENTIAL));
        }
        this.otherChildWatches = SessionProbe.childWatches(bench.cluster(), SessionProbe.watches(bench.cluster()));
    }

    /** Adds an ephemeral znode with the same prefix as {@code like}, so that names say nothing about order. Returns its name. */
    String add(String like) {
        return call(() -> Znodes.create(
                        bench,
                        lock + "/" + like.substring(0, like.length() - LockNotes.DIGITS),
                        "",
                        CreateMode.EPHEMERAL_SEQUENTIAL))
                .substring(lock.length() + 1);
    }

    void remove(String name) {
        call(() -> {
            Znodes.delete(bench, lock + "/" + name);
            return name;
        });
    }

    /** In the order in which the server lists them. */
    List<String> names() {
        return call(() -> client.getChildren(lock, false));
    }

    /** The znodes that are not the lab's, by name. */
    List<Place> places() {
        List<Place> places = new ArrayList<>();
        for (String name : new TreeSet<>(names())) {
            call(() -> TreeWalk.read(client, lock + "/" + name))
                    .map(Znode::ephemeralOwner)
                    .filter(owner -> owner != client.getSessionId())
                    .ifPresent(owner -> places.add(new Place(name, owner)));
        }
        return places;
    }

    /** Whether the server can have given the name its number. */
    boolean hasNumbered(String name) {
        Stat parent = new Stat();
        call(() -> client.getData(lock, false, parent));
        // The cversion counts creations and deletions; sequence numbers count creations.
        long created = (parent.getCversion() + parent.getNumChildren()) / 2;
        return LockNotes.sequence(name).stream().anyMatch(number -> number >= NUMBERS_USED && number < created);
    }

    /**
     * @param sessions the sessions that watch each znode of the queue, or {@link #ITSELF}
     * @param onChildren the number of child watches, which the server only counts
     */
    record Watching(Map<String, List<Long>> sessions, long onChildren) {

        List<String> watchedBy(long session) {
            return sessions.entrySet().stream()
                    .filter(entry -> entry.getValue().contains(session))
                    .map(Map.Entry::getKey)
                    .toList();
        }

        long all() {
            return onChildren + sessions.values().stream().mapToLong(List::size).sum();
        }

        /** Without watches on znodes that are gone. */
        Watching on(Set<String> queue) {
            Map<String, List<Long>> there = new LinkedHashMap<>(sessions);
            there.keySet().removeIf(znode -> !znode.equals(ITSELF) && !queue.contains(znode));
            return new Watching(there, onChildren);
        }

        /** Without the watch that a session has on its own znode. */
        Watching byOthers(Map<String, Long> owners) {
            Map<String, List<Long>> others = new LinkedHashMap<>();
            sessions.forEach((znode, watchers) -> others.put(
                    znode,
                    watchers.stream()
                            .filter(session -> !session.equals(owners.get(znode)))
                            .toList()));
            return new Watching(others, onChildren);
        }

        /** How many of these sessions watch anything. A child watch counts too, since it may belong to any of them. */
        long of(List<Long> waiting) {
            return onChildren
                    + waiting.stream()
                            .filter(session -> !watchedBy(session).isEmpty())
                            .count();
        }
    }

    Watching watching() {
        Watches watches = SessionProbe.watches(bench.cluster());
        Map<String, List<Long>> ours = new LinkedHashMap<>();
        watches.sessions().forEach((path, sessions) -> {
            if (path.equals(lock) || path.startsWith(lock + "/")) {
                ours.put(path.equals(lock) ? ITSELF : path.substring(lock.length() + 1), sessions);
            }
        });
        // The server counts a persistent watch twice: as a data watch and as a child watch.
        long onZnodes = ours.values().stream().mapToLong(List::size).sum();
        return new Watching(
                ours, Math.max(0, SessionProbe.childWatches(bench.cluster(), watches) - otherChildWatches - onZnodes));
    }

    Told told() {
        return new Told(
                SessionProbe.metric(bench.cluster(), "zk_sum_node_deleted_watch_count"),
                SessionProbe.metric(bench.cluster(), "zk_sum_node_children_watch_count"));
    }

    /** Report listeners and proxies use the queue too, and cannot throw checked exceptions. */
    private <T> T call(Callable<T> request) {
        try {
            return request.call();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("Interrupted while the queue at " + lock + " was read.", e);
        } catch (Exception e) {
            throw new ClusterException("The queue at " + lock + " could not be read: " + e.getMessage(), e);
        }
    }
}
