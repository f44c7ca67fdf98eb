// zookeeper/java-client
// /answer opened: no
void put(String path, String text) throws Exception {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    try {
        zk.setData(path, bytes, -1);
    } catch (KeeperException.NoNodeException missing) {
        try {
            zk.create(path, bytes, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        } catch (KeeperException.NodeExistsException createdMeanwhile) {
            put(path, text);
        }
    }
}

String read(String path) throws Exception {
    byte[] bytes;
    try {
        bytes = zk.getData(path, false, null);
    } catch (KeeperException.NoNodeException missing) {
        return null;
    }
    if (bytes == null) {
        return "";
    }
    return new String(bytes, StandardCharsets.UTF_8);
}
