// caught by: read-returns-the-text
// An array's toString() is not its content.
void put(String path, String text) throws Exception {
    byte[] data = text.getBytes(StandardCharsets.UTF_8);
    try {
        zk.create(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    } catch (KeeperException.NodeExistsException e) {
        zk.setData(path, data, -1);
    }
}

String read(String path) throws Exception {
    try {
        return zk.getData(path, false, null).toString();
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
