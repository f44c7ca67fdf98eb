// caught by: put-creates
// ASCII cannot encode the text.
void put(String path, String text) throws Exception {
    byte[] data = text.getBytes(StandardCharsets.US_ASCII);
    try {
        zk.create(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    } catch (KeeperException.NodeExistsException e) {
        zk.setData(path, data, -1);
    }
}

String read(String path) throws Exception {
    try {
        return new String(zk.getData(path, false, null), StandardCharsets.US_ASCII);
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
