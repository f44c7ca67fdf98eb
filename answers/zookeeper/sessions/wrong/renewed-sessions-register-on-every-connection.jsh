// caught by: never-two-at-once
// Its first session is handled correctly. The later ones register again after each reconnect.
/predict timeout-granted 1000
/predict gone-after 1000
void keepRegistered(String folder) throws Exception {
    for (boolean renewed = false; ; renewed = true) {
        BlockingQueue<Watcher.Event.KeeperState> states = new LinkedBlockingQueue<>();
        try (ZooKeeper client = new ZooKeeper(connectString(), 8000, event -> states.add(event.getState()))) {
            boolean registered = false;
            for (var state = states.take(); state != Watcher.Event.KeeperState.Expired; state = states.take()) {
                if (state == Watcher.Event.KeeperState.SyncConnected && (renewed || !registered)) {
                    client.create(folder + "/member-", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
                    registered = true;
                }
            }
        }
    }
}
