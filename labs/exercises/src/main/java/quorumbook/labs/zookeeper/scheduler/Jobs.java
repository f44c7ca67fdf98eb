package quorumbook.labs.zookeeper.scheduler;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooDefs;
import quorumbook.labs.Bench;
import quorumbook.labs.kit.Znodes;

/** Simulates the scheduler's clients and workers with the exercise's own ZooKeeper client. */
final class Jobs {
    static final String TASKS = "tasks";
    static final String WORKERS = "workers";
    static final String ASSIGN = "assign";
    static final String DONE = "done";
    static final String ELECTION = "election";

    private final Bench bench;
    private final String root;
    private final Map<String, String> commands = new ConcurrentHashMap<>();
    private final Set<Change> ownChanges = ConcurrentHashMap.newKeySet();

    private record Change(EventType type, String path) {}

    Jobs(Bench bench, String root) {
        this.bench = bench;
        this.root = root;
    }

    /** Creates the znodes of all stages of the project, so that a solution of a later stage also passes the earlier stages. */
    void createLayout() throws KeeperException, InterruptedException {
        apply(Stream.of(TASKS, WORKERS, ASSIGN, DONE, ELECTION, "epoch")
                .map(name -> create(path(name), "", CreateMode.PERSISTENT))
                .toArray(Op[]::new));
    }

    String root() {
        return root;
    }

    String path(String... names) {
        return root + "/" + String.join("/", names);
    }

    /** Returns the sorted names of the znode's children, or an empty list if the znode does not exist. */
    List<String> children(String... names) throws KeeperException, InterruptedException {
        try {
            return bench.zooKeeper().getChildren(path(names), false).stream()
                    .sorted()
                    .toList();
        } catch (KeeperException.NoNodeException e) {
            return List.of();
        }
    }

    /** Reads these znodes in one request, and returns a map from path to result. Znodes that do not exist are left out. */
    Map<String, OpResult.GetDataResult> read(List<String> paths) throws KeeperException, InterruptedException {
        List<OpResult> results =
                bench.zooKeeper().multi(paths.stream().map(Op::getData).toList());
        Map<String, OpResult.GetDataResult> found = new TreeMap<>();
        for (int index = 0; index < results.size(); index++) {
            if (results.get(index) instanceof OpResult.GetDataResult znode) {
                found.put(paths.get(index), znode);
            } else if (results.get(index) instanceof OpResult.ErrorResult error
                    && error.getErr() != KeeperException.Code.NONODE.intValue()) {
                throw KeeperException.create(KeeperException.Code.get(error.getErr()), paths.get(index));
            }
        }
        return found;
    }

    /** The command of each task that was submitted. */
    Map<String, String> commands() {
        return Map.copyOf(commands);
    }

    /** Whether one of the simulated workers made this change. */
    boolean caused(WatchedEvent event) {
        return ownChanges.contains(new Change(event.getType(), event.getPath()));
    }

    synchronized void submit() throws KeeperException, InterruptedException {
        submit("resize " + commands.size() + ".png");
    }

    synchronized void submit(String command) throws KeeperException, InterruptedException {
        String path = Znodes.create(bench, path(TASKS, "task-"), command, CreateMode.PERSISTENT_SEQUENTIAL);
        commands.put(path.substring(path.lastIndexOf('/') + 1), command);
    }

    synchronized void addWorker(String worker) throws KeeperException, InterruptedException {
        apply(
                create(path(ASSIGN, worker), "", CreateMode.PERSISTENT),
                create(path(WORKERS, worker), "", CreateMode.EPHEMERAL));
    }

    /** Does nothing if the worker is dead. */
    synchronized void killWorker(String worker) throws KeeperException, InterruptedException {
        if (children(WORKERS).contains(worker)) {
            apply(Op.delete(path(WORKERS, worker), -1));
        }
    }

    /** The worker finishes its oldest task, if it is alive and has one. */
    synchronized void finishTask(String worker) throws KeeperException, InterruptedException {
        List<String> tasks = children(ASSIGN, worker);
        if (tasks.isEmpty() || !children(WORKERS).contains(worker)) {
            return;
        }
        String task = tasks.get(0);
        try {
            apply(
                    Op.delete(path(ASSIGN, worker, task), -1),
                    Op.delete(path(TASKS, task), -1),
                    create(path(DONE, task), worker, CreateMode.PERSISTENT));
        } catch (KeeperException.NoNodeException e) {
            // Only a wrong master causes this, for example by assigning a task twice. Delete the assignment, so that
            // the worker can go on.
            Znodes.delete(bench, path(ASSIGN, worker, task));
        }
    }

    private void apply(Op... operations) throws KeeperException, InterruptedException {
        for (Op operation : operations) {
            EventType type = operation instanceof Op.Delete ? EventType.NodeDeleted : EventType.NodeCreated;
            ownChanges.add(new Change(type, operation.getPath()));
        }
        bench.zooKeeper().multi(List.of(operations));
    }

    private static Op create(String path, String data, CreateMode mode) {
        return Op.create(path, data.getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, mode);
    }
}
