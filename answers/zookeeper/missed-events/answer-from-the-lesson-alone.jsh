/predict set-twice 1
/predict came-and-went 0
/predict child-came-and-went 1

Map<String, String> readAll(ZooKeeper client, String path, Watcher watcher) throws Exception {
    Map<String, String> children = new TreeMap<>();
    for (String name : client.getChildren(path, watcher)) {
        try {
            byte[] data = client.getData(path + "/" + name, watcher, null);
            children.put(name, data == null ? "" : new String(data));
        } catch (KeeperException.NoNodeException e) {
            // gone meanwhile
        }
    }
    return children;
}

class Mirror implements Watcher {
    final String path;
    final ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor();
    ZooKeeper client = zk;
    Map<String, String> last;

    Mirror(String path) { this.path = path; }

    public void process(WatchedEvent event) {
        if (event.getState() != Watcher.Event.KeeperState.Disconnected) worker.execute(this::refresh);
    }

    void refresh() {
        try {
            if (!client.getState().isAlive()) client = new ZooKeeper(connectString(), 10_000, this);
            Map<String, String> now = readAll(client, path, this);
            if (!now.equals(last)) report("mirror", now);
            last = now;
        } catch (Exception e) {
            // connection loss or expiry: try again soon
            worker.schedule(this::refresh, 200, TimeUnit.MILLISECONDS);
        }
    }
}

void mirror(String path) throws Exception {
    Mirror m = new Mirror(path);
    m.worker.execute(m::refresh);
}
