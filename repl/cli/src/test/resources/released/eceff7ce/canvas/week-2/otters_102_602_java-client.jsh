// zookeeper/java-client
// /answer opened: no
void put(String path, String text) throws Exception {
    zk.create(path, text.getBytes(StandardCharsets.UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
}

String read(String path) throws Exception {
    try {
        return new String(zk.getData(path, false, null), StandardCharsets.UTF_8);
    } catch (KeeperException.NoNodeException missing) {
        return null;
    }
}
