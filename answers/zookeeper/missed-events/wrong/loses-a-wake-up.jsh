// caught by: mirror-follows-changes
// Discards the permits after the read, and with them an event that came during the read.
// the model answer
void mirror(String path) throws Exception {
    Semaphore changed = new Semaphore(0);
    Watcher watcher = event -> changed.release();
    ZooKeeper client = zk;
    while (true) {
        try {
            report("mirror", readAll(client, path, watcher));
            changed.drainPermits();
            changed.acquire();
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(100);
        } catch (KeeperException.SessionExpiredException e) {
            client = new ZooKeeper(connectString(), 10_000, watcher);
        }
    }
}
