/predict tolerated 1
/predict reads no

void append(String log, String id) throws Exception {
    long pause = 100;
    while (true) {
        try {
            zk.create(log + "/entry-" + id, id.getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            return;
        } catch (KeeperException.NodeExistsException e) {
            return; // an earlier try got through
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(pause);
            pause = Math.min(pause * 2, 2000);
        }
    }
}
