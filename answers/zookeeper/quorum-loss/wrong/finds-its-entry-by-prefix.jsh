// caught by: append-waits-for-a-majority
// After a lost connection, it takes any child that begins with its id and a hyphen for its own entry.
// the model answer
void append(String log, String id) throws Exception {
    boolean mayBeStored = false;
    while (true) {
        try {
            if (mayBeStored) {
                zk.sync(log);
                for (String name : zk.getChildren(log, false)) {
                    if (name.startsWith(id + "-")) return;
                }
            }
            zk.create(log + "/" + id + "-", id.getBytes(),
                    ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
            return;
        } catch (KeeperException.ConnectionLossException e) {
            mayBeStored = true;
            Thread.sleep(100);
        }
    }
}
