// caught by: rejoins-after-expiry
// Joins again with the status starting, and only then restores its last status.
class GroupSeat {
    final ExecutorService worker = Executors.newSingleThreadExecutor();
    final String path;
    String status = "starting";
    ZooKeeper client;
    boolean left;
    GroupSeat(String path) { this.path = path; }
    void onEvent(WatchedEvent event) {
        if (event.getState() == Watcher.Event.KeeperState.Expired) worker.submit(() -> { store(); return null; });
    }
    synchronized void store() throws Exception {
        while (!left) {
            if (client == null || !client.getState().isAlive()) client = new ZooKeeper(connectString(), 10_000, this::onEvent);
            try {
                Stat stat = client.exists(path, false);
                if (stat == null) {
                    client.create(path, "starting".getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                    if (!status.equals("starting")) client.setData(path, status.getBytes(), -1);
                    return;
                }
                if (stat.getEphemeralOwner() == client.getSessionId()) {
                    client.setData(path, status.getBytes(), -1);
                    return;
                }
            } catch (KeeperException e) { /* try again */ }
            Thread.sleep(200);
        }
    }
    synchronized void update(String next) throws Exception { status = next; store(); }
    synchronized void close() throws Exception { left = true; client.close(); }
}
GroupSeat seat;
void join(String group, String name) throws Exception { seat = new GroupSeat(group + "/" + name); seat.store(); }
void setStatus(String status) throws Exception { seat.update(status); }
void leave() throws Exception { seat.close(); }
void watchGroup(String group) throws Exception {
    Semaphore changed = new Semaphore(0);
    Watcher watcher = event -> changed.release();
    while (true) {
        try {
            changed.drainPermits();
            TreeMap<String, String> members = new TreeMap<>();
            for (String name : zk.getChildren(group, watcher)) {
                try {
                    members.put(name, new String(zk.getData(group + "/" + name, watcher, null)));
                } catch (KeeperException.NoNodeException e) { }
            }
            report("members", members);
            changed.acquire();
        } catch (KeeperException.ConnectionLossException e) { Thread.sleep(200); }
    }
}
