// caught by: read-is-never-stale
// Reads without sync, so a follower can return old data.
// Published: https://github.com/pravega/pravega/pull/3985
String readLatest(String path) throws Exception {
    try {
        byte[] data = zk.getData(path, false, null);
        return data == null ? "" : new String(data, StandardCharsets.UTF_8);
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
