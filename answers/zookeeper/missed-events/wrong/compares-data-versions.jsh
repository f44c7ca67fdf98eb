// caught by: mirror-follows-changes
// Compares data versions, and so overlooks a child that was deleted and created
// again.
// Published: https://github.com/apache/curator/issues/911
// the model answer

Map<String, String> values = new TreeMap<>();
Map<String, Integer> versions = new HashMap<>();

Map<String, String> readAll(ZooKeeper client, String path, Watcher watcher)
        throws Exception {
    List<String> names = client.getChildren(path, watcher);
    values.keySet().retainAll(names);
    for (String name : names) {
        try {
            Stat stat = new Stat();
            byte[] data = client.getData(path + "/" + name, watcher, stat);
            Integer before = versions.put(name, stat.getVersion());
            if (!values.containsKey(name) || before != stat.getVersion()) {
                values.put(name, new String(data));
            }
        } catch (KeeperException.NoNodeException e) {
            values.remove(name);
        }
    }
    return new TreeMap<>(values);
}
