// caught by: mirror-does-not-poll
// Sets no watch, and reads every two seconds.
/predict set-twice 1
/predict came-and-went 0
/predict child-came-and-went 1
Map<String, String> readAll(ZooKeeper client, String path, Watcher watcher) throws Exception {
    Map<String, String> children = new TreeMap<>();
    for (String c : client.getChildren(path, false)) {
        try { children.put(c, new String(client.getData(path + "/" + c, false, null))); }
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
            Thread.sleep(2000);
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(200);
        } catch (KeeperException.SessionExpiredException e) {
            client = new ZooKeeper(connectString(), 10_000, watcher);
        }
    }
}
