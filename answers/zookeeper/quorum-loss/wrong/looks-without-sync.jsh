// caught by: write-in-flight-is-stored-once
// Looks for its entry before a retry, but without sync, so a follower that lags hides the first write.
/predict tolerated 1
/predict reads no
boolean stored(String log, String id) throws Exception {
    for (String child : zk.getChildren(log, false)) if (child.startsWith(id + "#")) return true;
    return false;
}
void append(String log, String id) throws Exception {
    boolean unsure = false;
    while (true) {
        try {
            if (unsure && stored(log, id)) return;
            zk.create(log + "/" + id + "#", id.getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
            return;
        } catch (KeeperException.ConnectionLossException e) {
            unsure = true;
            Thread.sleep(100);
        }
    }
}
