// sync returns once this server has applied what the leader had committed.
String readLatest(String path) throws Exception {
    zk.sync(path);
    try {
        byte[] data = zk.getData(path, false, null);
        return data == null ? "" : new String(data, StandardCharsets.UTF_8);
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
