package quorumbook.labs.kit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;

/** Changes a subtree as the lab, and remembers what it holds. A program that copies the subtree is compared with that. */
public final class Model {
    private final Trial trial;
    private final String root;
    private final SortedMap<String, String> contents = new TreeMap<>();
    private int lastValue;

    /** @param root an empty znode, such as one from {@link Trial#freshZnode} */
    public Model(Trial trial, String root) {
        this.trial = trial;
        this.root = root;
        this.lastValue = trial.random().nextInt(100);
    }

    public String root() {
        return root;
    }

    /** @param name a path relative to the root */
    public String path(String name) {
        return root + "/" + name;
    }

    /** Creates the znode, or sets it if it exists. */
    public synchronized void put(String name, String value) throws KeeperException, InterruptedException {
        if (contents.put(name, value) == null) {
            trial.describe("another client creates {0} with the value {1}", name, value);
            Znodes.create(trial.bench(), path(name), value, CreateMode.PERSISTENT);
        } else {
            trial.describe("another client sets {0} to {1}", name, value);
            trial.bench().zooKeeper().setData(path(name), value.getBytes(UTF_8), -1);
        }
    }

    /** Gives each znode in turn a number that none has had, so that a stale value always shows. */
    public synchronized void putAll(String... names) throws KeeperException, InterruptedException {
        for (String name : names) {
            put(name, Integer.toString(++lastValue));
        }
    }

    public synchronized void remove(String name) throws KeeperException, InterruptedException {
        contents.remove(name);
        trial.describe("another client deletes {0}", name);
        Znodes.delete(trial.bench(), path(name));
    }

    /** Deletes all descendants, the deepest first. */
    public synchronized void clear() throws KeeperException, InterruptedException {
        while (!contents.isEmpty()) {
            remove(contents.lastKey());
        }
    }

    /** The value of each descendant, by its relative path. */
    public synchronized SortedMap<String, String> contents() {
        return new TreeMap<>(contents);
    }
}
