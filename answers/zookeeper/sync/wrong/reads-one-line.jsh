// caught by: read-works
// It returns only the first line of the text.
// the model answer
String readLatest(String path) throws Exception {
    zk.sync(path);

    try {
        byte[] data = zk.getData(path, false, null);
        return data == null ? "" : new String(data, StandardCharsets.UTF_8).lines().findFirst().orElse("");
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
