// caught by: cache-follows-the-tree
// It makes a path relative with replace, which removes every occurrence of the root.
// the model answer
class Cache implements Watcher, AutoCloseable {
    private final String root;
    private ZooKeeper client;
    private boolean watching;
    private boolean closed;

    Cache(String root) {
        this.root = root;
    }
    synchronized void openSession() throws IOException {
        client = new ZooKeeper(connectString(), 10_000, this);
        watching = false;
    }

    public synchronized void process(WatchedEvent event) {
        if (closed) {
            return;
        }
        try {
            if (event.getState() == Event.KeeperState.Expired) {
                openSession();
            } else if (event.getState() == Event.KeeperState.SyncConnected) {
                reload();
            }
        } catch (KeeperException.ConnectionLossException
                | KeeperException.SessionExpiredException e) {
        } catch (Exception e) {
            report("cache is out of date", e);
        }
    }

    private void reload() throws Exception {
        if (!watching) {
            client.addWatch(root, this, AddWatchMode.PERSISTENT_RECURSIVE);
            watching = true;
        }

        Map<String, String> values = new TreeMap<>();
        load(root, values);
        report("cache", values);
    }

    private void load(String path, Map<String, String> into) throws Exception {
        try {
            if (!path.equals(root)) {
                byte[] data = client.getData(path, false, null);
                String key = path.replace(root + "/", "");
                into.put(key, data == null ? "" : new String(data));
            }
            for (String child : client.getChildren(path, false)) {
                load(path + "/" + child, into);
            }
        } catch (KeeperException.NoNodeException e) {
        }
    }
    public synchronized void close() throws InterruptedException {
        closed = true;
        client.close();
    }
}
