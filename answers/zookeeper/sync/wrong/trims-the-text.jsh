// caught by: read-works
// Trims the text, so data that begins or ends with a space comes back changed.
String readLatest(String path) throws Exception {
    zk.sync(path);
    try {
        byte[] data = zk.getData(path, false, null);
        return data == null ? "" : new String(data, StandardCharsets.UTF_8).trim();
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
