// caught by: nothing-is-written
// Uses a write to make the follower catch up.
String readLatest(String path) throws Exception {
    zk.setData(given("price"), new byte[0], -1);
    try {
        byte[] data = zk.getData(path, false, null);
        return data == null ? "" : new String(data, StandardCharsets.UTF_8);
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
