// caught by: read-is-never-stale
// Believes the follower that the znode is missing.
String readLatest(String path) throws Exception {
    if (zk.exists(path, false) == null) return null;
    zk.sync(path);
    try {
        byte[] data = zk.getData(path, false, null);
        return data == null ? "" : new String(data, StandardCharsets.UTF_8);
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
