// passes: extended
// Asks first, and creates an empty znode that it then sets. put returns a value that nobody asked for.
Stat put(String path, String text) throws KeeperException, InterruptedException {
    if (zk.exists(path, false) == null) {
        zk.create(path, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }
    return zk.setData(path, text.getBytes(), zk.exists(path, false).getVersion());
}

String read(String path) throws Exception {
    try (ZooKeeper client = new ZooKeeper(connectString(), 10_000, event -> {})) {
        if (client.exists(path, false) == null) {
            return null;
        }
        byte[] data = client.getData(path, false, new Stat());
        return data == null ? "" : new String(data, "UTF-8");
    }
}
