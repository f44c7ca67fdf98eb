// A session's requests are handled in order, so the read waits behind the sync.
String readLatest(String path) throws Exception {
    zk.sync(path, (code, synced, context) -> {}, null);
    try {
        return new String(zk.getData(path, false, null), java.nio.charset.StandardCharsets.UTF_8);
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
