// caught by: mirror-follows-changes
// Ignores an empty listing, so the last deleted child stays in the copy.
// Published: https://github.com/dangdangdotcom/config-toolkit/commit/47ac68f
// the model answer

void mirror(String path) throws Exception {
    Semaphore changed = new Semaphore(0);
    Watcher watcher = event -> changed.release();
    ZooKeeper client = zk;
    Map<String, String> copy = new TreeMap<>();
    while (true) {
        try {
            changed.drainPermits();
            var children = readAll(client, path, watcher);
            if (!children.isEmpty()) copy = children;
            report("mirror", copy);
            changed.acquire();
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(100);
        } catch (KeeperException.SessionExpiredException e) {
            client = new ZooKeeper(connectString(), 10_000, watcher);
        }
    }
}
