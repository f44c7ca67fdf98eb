// caught by: the-next-one-follows
// It takes the second level of the path for its znode's name.
// the model answer
String joinQueue(String lock, String id) throws Exception {
    while (true) {
        try {
            String path = zk.create(lock + "/" + id + "-", new byte[0],
                    ZooDefs.Ids.OPEN_ACL_UNSAFE,
                    CreateMode.EPHEMERAL_SEQUENTIAL);
            return path.split("/")[2];
        } catch (KeeperException.ConnectionLossException e) {
            String mine = retrying(() -> findZnode(lock, id));
            if (mine != null) {
                return mine;
            }
        }
    }
}
