// caught by: write-in-flight-is-stored-once
// Believes that a lost connection means that the write has failed.
// needs fault: Pause
/predict tolerated 1
/predict reads no

void append(String log, String id) throws Exception {
    while (true) {
        try {
            zk.create(log + "/entry-", id.getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
            return;
        } catch (KeeperException.NodeExistsException e) {
            // An earlier try was committed after all.
            return;
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(100);
        }
    }
}
