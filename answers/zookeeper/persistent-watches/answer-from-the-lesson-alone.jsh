// Adds path and its descendants to the map, by their paths relative to root. Sets no watch.
void load(String root, String path, Map<String, String> into) throws Exception {
    try {
        if (!path.equals(root)) {
            into.put(path.substring(root.length() + 1), new String(zk.getData(path, false, null)));
        }
        for (String child : zk.getChildren(path, false)) {
            load(root, path + "/" + child, into);
        }
    } catch (KeeperException.NoNodeException e) {
        // It was deleted meanwhile, and an event will say so.
    }
}

class TreeCopy implements Watcher {
    final String root;
    TreeMap<String, String> cache = new TreeMap<>();
    boolean stopped;

    TreeCopy(String root) { this.root = root; }

    synchronized void reload() throws Exception {
        TreeMap<String, String> fresh = new TreeMap<>();
        try {
            load(root, root, fresh);
        } catch (KeeperException.ConnectionLossException e) {
            return; // SyncConnected will load again
        }
        cache = fresh;
        report("cache", new TreeMap<>(cache));
    }

    synchronized void stop() { stopped = true; }

    public synchronized void process(WatchedEvent event) {
        if (stopped) return;
        try {
            if (event.getType() == Watcher.Event.EventType.None) {
                if (event.getState() == Watcher.Event.KeeperState.SyncConnected) reload();
                return;
            }
            if (event.getPath().equals(root)) return;
            String key = event.getPath().substring(root.length() + 1);
            if (event.getType() == Watcher.Event.EventType.NodeDeleted) {
                cache.remove(key);
            } else {
                try {
                    cache.put(key, new String(zk.getData(event.getPath(), false, null)));
                } catch (KeeperException.NoNodeException e) {
                    cache.remove(key);
                }
            }
            report("cache", new TreeMap<>(cache));
        } catch (KeeperException.ConnectionLossException e) {
            // SyncConnected will load again
        } catch (Exception e) {
            e.printStackTrace();
        }
    }
}

Map<String, TreeCopy> copies = new ConcurrentHashMap<>();

void startCache(String root) throws Exception {
    TreeCopy copy = new TreeCopy(root);
    copies.put(root, copy);
    zk.addWatch(root, copy, AddWatchMode.PERSISTENT_RECURSIVE);
    copy.reload();
}

void stopCache(String root) throws Exception {
    TreeCopy copy = copies.remove(root);
    if (copy != null) copy.stop();
    zk.removeAllWatches(root, Watcher.WatcherType.Any, false);
}
