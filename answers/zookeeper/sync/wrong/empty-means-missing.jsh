// caught by: read-works
// Returns null for a znode that exists and has empty data.
String readLatest(String path) throws Exception {
    zk.sync(path);
    try {
        byte[] data = zk.getData(path, false, null);
        return data == null || data.length == 0 ? null : new String(data, StandardCharsets.UTF_8);
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
