// zookeeper/java-client
// /answer opened: no
void put(String path, String text) throws Exception {
    var encoded = text.getBytes(StandardCharsets.UTF_8);
    try {
        zk.setData(path, encoded, -1);
    } catch (KeeperException.NoNodeException missing) {
        zk.create(path, encoded, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }
}

String read(String path) throws Exception {
    String text;
    try {
        text = new String(zk.getData(path, false, null), StandardCharsets.UTF_8);
    } catch (KeeperException.NoNodeException missing) {
        text = "";
    }
    return text.isEmpty() ? null : text;
}
