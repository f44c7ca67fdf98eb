// caught by: read-is-never-stale
// Hopes that the follower catches up in half a second.
String readLatest(String path) throws Exception {
    Thread.sleep(500);
    try {
        return new String(zk.getData(path, false, null), java.nio.charset.StandardCharsets.UTF_8);
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
