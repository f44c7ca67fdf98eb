// caught by: read-is-never-stale
// Hopes that the follower catches up in half a second.
String readLatest(String path) throws Exception {
    Thread.sleep(500);
    try {
        byte[] data = zk.getData(path, false, null);
        return data == null ? "" : new String(data, StandardCharsets.UTF_8);
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
