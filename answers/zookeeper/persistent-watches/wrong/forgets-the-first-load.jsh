// caught by: cache-follows-the-tree
// Sets the watch, but loads the tree only after the first event.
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

Object guard = new Object();

void reload(String root) {
    synchronized (guard) {
        try {
            Map<String, String> cache = new TreeMap<>();
            load(root, root, cache);
            report("cache", cache);
        } catch (Exception e) {
            // SyncConnected will come
        }
    }
}

void startCache(String root) throws Exception {
    zk.addWatch(root, event -> {
        if (event.getType() == Watcher.Event.EventType.PersistentWatchRemoved) return;
        if (event.getState() == Watcher.Event.KeeperState.SyncConnected) reload(root);
    }, AddWatchMode.PERSISTENT_RECURSIVE);
}

void stopCache(String root) throws Exception {
    zk.removeAllWatches(root, Watcher.WatcherType.Any, false);
}
