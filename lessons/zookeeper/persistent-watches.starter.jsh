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

void startCache(String root) throws Exception {
    // TODO: add one watch. Its watcher updates the cache and reports it.
    Map<String, String> cache = new TreeMap<>();
    load(root, root, cache);
    report("cache", cache);
}

void stopCache(String root) throws Exception {
    // TODO: remove the watch.
}
