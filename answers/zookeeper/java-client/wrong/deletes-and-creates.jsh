// caught by: put-overwrites
// Replaces the znode instead of its data.
void put(String path, String text) throws Exception {
    byte[] data = text.getBytes(StandardCharsets.UTF_8);
    try {
        zk.create(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    } catch (KeeperException.NodeExistsException e) {
        zk.delete(path, -1);
        zk.create(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }
}

String read(String path) throws Exception {
    try {
        return new String(zk.getData(path, false, null), StandardCharsets.UTF_8);
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
