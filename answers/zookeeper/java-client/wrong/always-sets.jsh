// caught by: put-creates
// setData does not create.
void put(String path, String text) throws Exception {
    byte[] data = text.getBytes(StandardCharsets.UTF_8);
    zk.setData(path, data, -1);
}

String read(String path) throws Exception {
    try {
        return new String(zk.getData(path, false, null), StandardCharsets.UTF_8);
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
