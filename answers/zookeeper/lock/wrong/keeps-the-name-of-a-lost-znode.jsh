// caught by: the-next-one-follows
// It forgets its znode's name only after a normal release, so a call after a lost lock creates no znode.
import java.nio.charset.StandardCharsets;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import org.apache.zookeeper.*;
import org.apache.zookeeper.data.Stat;

<T> T untilAnswered(Callable<T> request) throws Exception {
    while (true) {
        try {
            return request.call();
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(100);
        }
    }
}

String below(String parent, String name) {
    return (parent.equals("/") ? "" : parent) + "/" + name;
}

long numberOf(String name) {
    return Long.parseLong(name.substring(name.length() - 10));
}

// Creates exactly one znode in the queue, and returns its name.
String enqueue(ZooKeeper client, String parent) throws Exception {
    String tag = UUID.randomUUID() + "-";
    AtomicBoolean tried = new AtomicBoolean();
    return untilAnswered(() -> {
        if (tried.getAndSet(true)) {
            client.sync(parent);
            for (String name : client.getChildren(parent, false)) {
                if (name.startsWith(tag)) return name;
            }
        }
        String created = client.create(below(parent, tag), new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
        return created.substring(created.lastIndexOf('/') + 1);
    });
}

// Returns when something has happened to the znode or to the connection.
void awaitNews(ZooKeeper client, String znode) throws Exception {
    CountDownLatch news = new CountDownLatch(1);
    Watcher watcher = event -> news.countDown();
    try {
        untilAnswered(() -> client.getData(znode, watcher, null));
    } catch (KeeperException.NoNodeException e) {
        return;
    }
    news.await();
}

void dequeue(ZooKeeper client, String znode) throws Exception {
    try {
        untilAnswered(() -> {
            client.delete(znode, -1);
            return true;
        });
    } catch (KeeperException.NoNodeException | KeeperException.SessionExpiredException e) {
        // It has gone already.
    }
}

private ZooKeeper lockClient;

synchronized ZooKeeper liveClient() throws Exception {
    if (lockClient == null) lockClient = zk;
    if (!lockClient.getState().isAlive()) lockClient = new ZooKeeper(connectString(), 10_000, event -> { });
    return lockClient;
}

void awaitTurn(ZooKeeper client, String lock, String mine) throws Exception {
    long number = numberOf(mine);
    while (true) {
        List<String> names = untilAnswered(() -> client.getChildren(lock, false));
        if (!names.contains(mine)) throw new IllegalStateException("no longer in the queue: " + mine);
        String before = null;
        for (String name : names) {
            if (numberOf(name) < number && (before == null || numberOf(name) > numberOf(before))) before = name;
        }
        if (before == null) return;
        awaitNews(client, below(lock, before));
    }
}

boolean stillHeld(ZooKeeper client, String znode) throws Exception {
    try {
        Stat stat = untilAnswered(() -> client.exists(znode, false));
        return stat != null;
    } catch (KeeperException.SessionExpiredException e) {
        return false;
    }
}

// Our place in each queue, so that we never stand in one twice.
private final Map<String, String> tickets = new ConcurrentHashMap<>();

void work(String lock) throws Exception {
    ZooKeeper client = liveClient();
    if (!tickets.containsKey(lock)) tickets.put(lock, enqueue(client, lock));
    String mine = tickets.get(lock);
    try {
        awaitTurn(client, lock, mine);
        report("acquired");
        if (!stillHeld(client, below(lock, mine))) return;
        report("use");
        report("released");
        tickets.remove(lock);
    } finally {
        dequeue(client, below(lock, mine));
    }
}
