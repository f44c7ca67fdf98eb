// sync returns once this server has applied what the leader had committed.
String readLatest(String path) throws Exception {
    zk.sync(path);
    try {
        return new String(zk.getData(path, false, null), java.nio.charset.StandardCharsets.UTF_8);
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
