// caught by: one-registration-after-expiry
// Creates no znode if it finds one, although that may be the old session's.
/predict timeout-granted 1000
/predict gone-after 1000
void keepRegistered(String folder) throws Exception {
    while (true) {
        ZooKeeper client = new ZooKeeper(connectString(), 8000, event -> {});
        if (client.getChildren(folder, false).isEmpty()) {
            client.create(folder + "/member-", new byte[0],
                ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
        }
        while (client.getState().isAlive()) Thread.sleep(100);
    }
}
