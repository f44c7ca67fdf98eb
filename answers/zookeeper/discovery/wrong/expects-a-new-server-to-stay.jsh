// caught by: offline-servers-are-dropped
// Stops following if a new server goes offline before its address is read.
// the model answer
Map<String, String> known = new HashMap<>();

List<String> readServers(String path, Watcher watcher) throws Exception {
    List<String> children = zk.getChildren(path, watcher);
    known.keySet().retainAll(children);
    for (String child : children) {
        if (known.containsKey(child)) continue;
        try {
            known.put(child, new String(zk.getData(path + "/" + child, false, null)));
        } catch (KeeperException.NoNodeException e) {
            if (!online.get().isEmpty()) throw e;
        }
    }
    return List.copyOf(known.values());
}
