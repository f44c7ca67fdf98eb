// caught by: read-works
// Expects the znode to stay between exists and getData.
String readLatest(String path) throws Exception {
    zk.sync(path);
    return zk.exists(path, false) == null ? null : new String(zk.getData(path, false, null));
}
