// caught by: read-returns-the-text
// read passes the null of a znode without data to new String.
// the model answer
String read(String path) throws Exception {
    try {
        byte[] data = zk.getData(path, false, null);
        return new String(data, StandardCharsets.UTF_8);
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
