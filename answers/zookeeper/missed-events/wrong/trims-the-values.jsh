// caught by: mirror-follows-changes
// It removes the spaces at the ends of a value.
// the model answer
Map<String, String> readAll(ZooKeeper client, String path, Watcher watcher)
        throws Exception {
    Map<String, String> children = new TreeMap<>();
    for (String name : client.getChildren(path, watcher)) {
        try {
            byte[] data = client.getData(path + "/" + name, watcher, null);
            children.put(name, data == null ? "" : new String(data).trim());
        } catch (KeeperException.NoNodeException e) {
        }
    }
    return children;
}
