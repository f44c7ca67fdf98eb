// caught by: put-overwrites
// create does not overwrite.
void put(String path, String text) throws Exception {
    byte[] data = text.getBytes(StandardCharsets.UTF_8);
    zk.create(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
}

String read(String path) throws Exception {
    try {
        return new String(zk.getData(path, false, null), StandardCharsets.UTF_8);
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
