// zookeeper/java-client
// /answer opened: no
String read(String path) throws Exception {
    try {
        var data = zk.getData(path, false, new Stat());
        return data != null ? new String(data, StandardCharsets.UTF_8) : "";
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}

void put(String path, String text) throws Exception {
    var data = text.getBytes(StandardCharsets.UTF_8);
    zk.create(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
}
