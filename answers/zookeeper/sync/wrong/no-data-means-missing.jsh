// caught by: read-works
// Returns null for a znode that exists and whose data is null.
String readLatest(String path) throws Exception {
    zk.sync(path);
    try {
        return Optional.ofNullable(zk.getData(path, false, null))
                .map(data -> new String(data, StandardCharsets.UTF_8)).orElse(null);
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
