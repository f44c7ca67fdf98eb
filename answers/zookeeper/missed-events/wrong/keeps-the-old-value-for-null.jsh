// caught by: mirror-follows-changes
// A child that loses its data keeps its old value in the map.
/predict set-twice 1
/predict came-and-went 0
/predict child-came-and-went 1
import java.nio.charset.StandardCharsets;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import org.apache.zookeeper.*;
import org.apache.zookeeper.data.Stat;

void readChild(ZooKeeper client, String prefix, String name, Watcher watcher, Map<String, String> copy) throws Exception {
    try {
        byte[] data = client.getData(prefix + name, watcher, null);
        if (data != null) {
            copy.put(name, new String(data, StandardCharsets.UTF_8));
        } else {
            copy.putIfAbsent(name, ""); // a child without data must be listed too
        }
    } catch (KeeperException.NoNodeException e) {
        copy.remove(name);
    }
}

void mirror(String path) throws Exception {
    String prefix = path.equals("/") ? "/" : path + "/";
    BlockingQueue<WatchedEvent> inbox = new LinkedBlockingQueue<>();
    Watcher watcher = event -> inbox.add(event);
    TreeMap<String, String> copy = new TreeMap<>();
    Set<String> dirty = new HashSet<>();
    ZooKeeper client = zk;
    boolean everything = true;
    while (true) {
        try {
            Set<String> names = new TreeSet<>(client.getChildren(path, watcher));
            copy.keySet().retainAll(names);
            for (String name : names) {
                if (everything || dirty.contains(name) || !copy.containsKey(name)) {
                    readChild(client, prefix, name, watcher, copy);
                }
            }
        } catch (KeeperException.ConnectionLossException e) {
            everything = true;
            Thread.sleep(100);
            continue;
        } catch (KeeperException.SessionExpiredException e) {
            everything = true;
            client = new ZooKeeper(connectString(), 10_000, watcher);
            continue;
        }
        everything = false;
        dirty.clear();
        report("mirror", new TreeMap<String, String>(copy));

        List<WatchedEvent> batch = new ArrayList<>();
        batch.add(inbox.take());
        inbox.drainTo(batch);
        for (WatchedEvent seen : batch) {
            if (seen.getType() == Watcher.Event.EventType.None) {
                everything = true;
            } else if (!seen.getPath().equals(path)) {
                dirty.add(seen.getPath().substring(prefix.length()));
            }
        }
    }
}
