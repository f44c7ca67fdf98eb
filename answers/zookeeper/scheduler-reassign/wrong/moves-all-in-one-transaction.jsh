// caught by: tasks-move-on
// It moves all of a dead worker's tasks in one transaction, which can exceed the size limit.
import java.nio.charset.StandardCharsets;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import org.apache.zookeeper.*;
import org.apache.zookeeper.data.Stat;

// Who runs which task. There is one master, so only its own writes add to this.
private final Map<String, String> ledger = new HashMap<>();
private final Set<String> known = new HashSet<>();
private int turn;

String nextWorker(List<String> live) {
    turn = (turn + 1) % live.size();
    return live.get(turn);
}

// Gives each task of a dead worker to a live one, and deletes the folder. A dead worker finishes nothing.
void inherit(String assign, String dead, List<String> live) throws Exception {
    String folder = assign + "/" + dead;
    List<Op> ops = new ArrayList<>(); // all or nothing
    for (String task : zk.getChildren(folder, false)) {
        byte[] command = zk.getData(folder + "/" + task, false, null);
        String heir = nextWorker(live);
        ops.add(Op.delete(folder + "/" + task, -1));
        ops.add(Op.create(assign + "/" + heir + "/" + task, command, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        ledger.put(task, heir);
    }
    ops.add(Op.delete(folder, -1));
    zk.multi(ops);
}

void schedule(String base, Watcher watcher) throws Exception {
    String assign = base + "/assign";
    List<String> folders = zk.getChildren(assign, false); // before the workers, so that a new one never seems dead
    List<String> live = zk.getChildren(base + "/workers", watcher);
    if (live.isEmpty()) return;
    for (String worker : live) {
        if (known.add(worker)) {
            for (String task : zk.getChildren(assign + "/" + worker, false)) ledger.put(task, worker);
        }
    }
    for (String worker : folders) {
        if (!live.contains(worker)) {
            inherit(assign, worker, live);
            known.remove(worker);
        }
    }
    Set<String> tasks = new TreeSet<>(zk.getChildren(base + "/tasks", watcher));
    ledger.keySet().retainAll(tasks);
    for (String task : tasks) {
        if (ledger.containsKey(task)) continue;
        try {
            byte[] command = zk.getData(base + "/tasks/" + task, false, null);
            String worker = nextWorker(live);
            zk.create(assign + "/" + worker + "/" + task, command, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            ledger.put(task, worker);
        } catch (KeeperException.NoNodeException e) {
            // The task is no longer there.
        }
    }
}

void runMaster(String root) throws Exception {
    String base = root.equals("/") ? "" : root;
    Semaphore changed = new Semaphore(0);
    Watcher watcher = event -> changed.release();
    ledger.clear();
    known.clear();
    while (true) {
        changed.drainPermits();
        schedule(base, watcher);
        changed.acquire();
    }
}
