// caught by: read-works
// Expects the znode to stay between exists and getData.
String readLatest(String path) throws Exception {
    zk.sync(path);
    if (zk.exists(path, false) == null) return null;
    byte[] data = zk.getData(path, false, null);
    return data == null ? "" : new String(data, StandardCharsets.UTF_8);
}
