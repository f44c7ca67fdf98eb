// caught by: mirror-does-not-poll
// Uses watches, but also reads every five seconds.
/predict set-twice 1
/predict came-and-went 0
/predict child-came-and-went 1
Map<String, String> readAll(ZooKeeper client, String path, Watcher watcher) throws Exception {
    Map<String, String> children = new TreeMap<>();
    for (String c : client.getChildren(path, watcher)) {
        try { children.put(c, new String(client.getData(path + "/" + c, watcher, null))); }
        catch (KeeperException.NoNodeException e) { }
    }
    return children;
}
void mirror(String path) throws Exception {
    Semaphore changed = new Semaphore(0);
    Watcher watcher = event -> changed.release();
    ZooKeeper client = zk;
    while (true) {
        try {
            report("mirror", readAll(client, path, watcher));
            changed.tryAcquire(5, TimeUnit.SECONDS);
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(200);
        } catch (KeeperException.SessionExpiredException e) {
            client = new ZooKeeper(connectString(), 10_000, watcher);
        }
    }
}
