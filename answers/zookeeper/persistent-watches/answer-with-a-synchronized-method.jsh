// The simplest watcher, with a synchronized method as the lesson suggests.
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
synchronized void refresh(String root) {
    try {
        Map<String, String> cache = new TreeMap<>();
        load(root, root, cache);
        report("cache", cache);
    } catch (Exception e) { System.err.println("load failed: " + e); }
}
void startCache(String root) throws Exception {
    zk.addWatch(root, e -> { if (e.getState() == Watcher.Event.KeeperState.SyncConnected && e.getType() != Watcher.Event.EventType.PersistentWatchRemoved) refresh(root); }, AddWatchMode.PERSISTENT_RECURSIVE);
    refresh(root);
}
void stopCache(String root) throws Exception { zk.removeAllWatches(root, Watcher.WatcherType.Any, false); }
