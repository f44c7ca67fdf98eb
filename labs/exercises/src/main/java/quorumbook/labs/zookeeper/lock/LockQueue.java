package quorumbook.labs.zookeeper.lock;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;
import quorumbook.labs.Bench;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.OrdinaryData;
import quorumbook.labs.kit.Trait;
import quorumbook.labs.kit.Znodes;
import quorumbook.labs.workload.TreeWalk;

/** The child znodes of one case's lock. The exercise's own client adds znodes that simulate more instances of the learner's program. */
final class LockQueue {
    private static final int DIGITS = 10;

    /** How many sequence numbers are used up in advance. This exposes a program that numbers its znode by counting the children. */
    private static final int NUMBERS_USED = 3;

    /** The server lists children in hash order, so a few tries are enough to get a name that is listed early. */
    private static final int MAX_TRIES = 30;

    private final Bench bench;
    private final String path;
    private final Map<String, Long> owners = new ConcurrentHashMap<>();

    /**
     * One znode in the queue.
     *
     * @param session the session that owns the znode, or 0 for a persistent znode
     */
    record QueueEntry(String name, long session) {}

    private LockQueue(Bench bench, String path) {
        this.bench = bench;
        this.path = path;
    }

    static LockQueue create(Case run) throws Exception {
        return withUsedNumbers(run, run.freshZnode("locks"));
    }

    static LockQueue create(Case run, OrdinaryData data) throws Exception {
        String path = data.freshZnode("locks");
        if (!data.has(Trait.HIGH_SEQUENCE)) {
            return withUsedNumbers(run, path);
        }
        data.raiseSequence(path);
        return new LockQueue(run.bench(), path);
    }

    private static LockQueue withUsedNumbers(Case run, String path) throws Exception {
        LockQueue queue = new LockQueue(run.bench(), path);
        for (int number = 0; number < NUMBERS_USED; number++) {
            queue.remove(queue.add(""));
        }
        return queue;
    }

    String path() {
        return path;
    }

    /** Adds a znode with the prefix of {@code example}, as a program may assume that all names look like its own. Returns the name. */
    String add(String example) throws Exception {
        String prefix = example.substring(0, Math.max(0, example.length() - DIGITS));
        return Znodes.create(bench, path + "/" + prefix, "", CreateMode.EPHEMERAL_SEQUENTIAL)
                .substring(path.length() + 1);
    }

    /**
     * Adds a znode, and tries up to {@link #MAX_TRIES} names to get one that {@code getChildren} lists before {@code other}. This exposes a
     * program that does not sort the children.
     */
    void addListedBefore(String other, String example) throws Exception {
        String added = add(example);
        for (int tries = 1; tries < MAX_TRIES && names().indexOf(added) > names().indexOf(other); tries++) {
            remove(added);
            added = add(example);
        }
    }

    void remove(String name) throws Exception {
        Znodes.delete(bench, path + "/" + name);
    }

    private List<String> names() throws Exception {
        try {
            return bench.zooKeeper().getChildren(path, false);
        } catch (KeeperException.NoNodeException deletedByTheProgram) {
            return List.of();
        }
    }

    /** Returns the znodes of the queue in the order of their sequence numbers. */
    List<QueueEntry> entries() throws Exception {
        List<QueueEntry> entries = new ArrayList<>();
        for (String name : names()) {
            if (!owners.containsKey(name)) {
                TreeWalk.read(bench.zooKeeper(), path + "/" + name)
                        .ifPresent(znode -> owners.put(name, znode.ephemeralOwner()));
            }
            Optional.ofNullable(owners.get(name)).ifPresent(owner -> entries.add(new QueueEntry(name, owner)));
        }
        entries.sort(Comparator.comparingLong(entry -> sequence(entry.name()).orElse(Long.MAX_VALUE)));
        return entries;
    }

    /** Whether the name ends with a sequence number that the server can have assigned. */
    boolean hasServerAssignedNumber(String name) throws Exception {
        Stat parent = new Stat();
        bench.zooKeeper().getData(path, false, parent);
        // The cversion counts creations and deletions; sequence numbers count creations.
        long created = (parent.getCversion() + parent.getNumChildren()) / 2;
        return sequence(name).stream().anyMatch(number -> number >= NUMBERS_USED && number < created);
    }

    /** The number at the end of a sequential znode's name. */
    static OptionalLong sequence(String name) {
        return name.matches(".*\\d{" + DIGITS + "}")
                ? OptionalLong.of(Long.parseLong(name.substring(name.length() - DIGITS)))
                : OptionalLong.empty();
    }

    /** Shortens a name to its sequence number, which identifies the znode. The prefix may be long. */
    static String abbreviated(String znode) {
        return "…" + znode.substring(Math.max(0, znode.length() - DIGITS));
    }
}
