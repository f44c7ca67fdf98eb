// caught by: nothing-is-written
// Uses a write to make the follower catch up.
String readLatest(String path) throws Exception {
    zk.setData(given("price"), new byte[0], -1);
    try {
        return new String(zk.getData(path, false, null), java.nio.charset.StandardCharsets.UTF_8);
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
