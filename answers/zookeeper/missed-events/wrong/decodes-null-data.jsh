// caught by: mirror-follows-changes
// It passes the null of a child without data to new String.
// the model answer
Map<String, String> readAll(ZooKeeper client, String path, Watcher watcher)
        throws Exception {
    Map<String, String> children = new TreeMap<>();
    for (String name : client.getChildren(path, watcher)) {
        try {
            byte[] data = client.getData(path + "/" + name, watcher, null);
            children.put(name, new String(data));
        } catch (KeeperException.NoNodeException e) {
        }
    }
    return children;
}
