// caught by: write-during-the-outage-is-stored-once
// Believes that the write is committed once the majority is back.
/predict tolerated 1
/predict reads no

boolean answers() throws InterruptedException {
    try {
        return zk.exists("/", false) != null;
    } catch (KeeperException e) {
        return false;
    }
}

void append(String log, String id) throws Exception {
    while (true) {
        try {
            zk.create(log + "/" + id, id.getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            return;
        } catch (KeeperException.NodeExistsException e) {
            // An earlier try was committed after all.
            return;
        } catch (KeeperException.ConnectionLossException e) {
            do {
                Thread.sleep(300);
            } while (!zk.getState().isConnected() || !answers());
            return;
        }
    }
}
