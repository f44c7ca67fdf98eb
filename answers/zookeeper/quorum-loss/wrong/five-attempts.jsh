// caught by: append-waits-for-a-majority
// Returns after five attempts, although the entry is not stored.
/predict tolerated 1
/predict reads no
void append(String log, String id) throws Exception {
    for (int i = 0; i < 5; i++) {
        try {
            zk.create(log + "/" + id, id.getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            return;
        } catch (KeeperException.NodeExistsException e) {
            return;
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(1000);
        }
    }
}
