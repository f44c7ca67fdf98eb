// caught by: read-returns-the-text
// read returns null for a znode that holds the empty text.
// the model answer
String read(String path) throws Exception {
    try {
        byte[] data = zk.getData(path, false, null);
        return data == null || data.length == 0 ? null : new String(data, StandardCharsets.UTF_8);
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
