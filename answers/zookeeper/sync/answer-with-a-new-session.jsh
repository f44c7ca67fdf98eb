// Costly, but right: a new session goes through the leader too.
String readLatest(String path) throws Exception {
    try (var client = new ZooKeeper(connectString(), 10_000, event -> {})) {
        return new String(client.getData(path, false, null), java.nio.charset.StandardCharsets.UTF_8);
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
