// caught by: read-returns-the-text
// read drops the spaces at both ends of the text.
void put(String path, String text) throws Exception {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    while (true) {
        try { zk.setData(path, bytes, -1); return; }
        catch (KeeperException.NoNodeException e) { }
        try { zk.create(path, bytes, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT); return; }
        catch (KeeperException.NodeExistsException e) { }
    }
}
String read(String path) throws Exception {
    CompletableFuture<String> result = new CompletableFuture<>();
    zk.getData(path, false, (rc, p, ctx, data, stat) -> {
        if (rc == 0) result.complete(new String(data, StandardCharsets.UTF_8).trim());
        else if (rc == KeeperException.Code.NONODE.intValue()) result.complete(null);
        else result.completeExceptionally(KeeperException.create(KeeperException.Code.get(rc), p));
    }, null);
    return result.get();
}
