// caught by: read-is-never-stale
// Believes the follower that the znode is missing.
String readLatest(String path) throws Exception {
    if (zk.exists(path, false) == null) return null;
    zk.sync(path);
    try {
        return new String(zk.getData(path, false, null), java.nio.charset.StandardCharsets.UTF_8);
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
