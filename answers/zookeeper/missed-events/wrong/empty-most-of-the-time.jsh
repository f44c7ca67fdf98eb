// caught by: mirror-follows-changes
// Reports the right map for 15 ms, and then an empty one for 100 ms, for ever.
/predict set-twice 1
/predict came-and-went 0
/predict child-came-and-went 1

Map<String, String> readAll(ZooKeeper client, String path, Watcher watcher) throws Exception {
    Map<String, String> children = new TreeMap<>();
    for (String name : client.getChildren(path, watcher)) {
        try {
            children.put(name, new String(client.getData(path + "/" + name, watcher, null)));
        } catch (KeeperException.NoNodeException e) {
            // Deleted since getChildren.
        }
    }
    return children;
}

void mirror(String path) throws Exception {
    Semaphore changed = new Semaphore(0);
    Watcher watcher = event -> changed.release();
    ZooKeeper client = zk;
    while (true) {
        try {
            changed.drainPermits();
            Map<String, String> current = readAll(client, path, watcher);
            do {
                report("mirror", current);
                Thread.sleep(15);
                report("mirror", new TreeMap<String, String>());
            } while (!changed.tryAcquire(100, TimeUnit.MILLISECONDS));
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(100);
        } catch (KeeperException.SessionExpiredException e) {
            client = new ZooKeeper(connectString(), 10_000, watcher);
        }
    }
}
