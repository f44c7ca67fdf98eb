// zookeeper/java-client
// /answer opened: no
void put(String path, String text) throws Exception {
    zk.create(path, text.getBytes("UTF-8"), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
}

String read(String path) throws Exception {
    if (zk.exists(path, false) == null) {
        return null;
    }
    byte[] value = zk.getData(path, false, null);
    return value == null ? "" : new String(value, "UTF-8");
}
