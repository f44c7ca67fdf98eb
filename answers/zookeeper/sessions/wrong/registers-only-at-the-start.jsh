// caught by: one-registration-after-expiry
// Opens a new session after an expiry, but does not create its znode again.
// Published: https://github.com/pinterest/memq/pull/55
/predict timeout-granted 1000
/predict gone-after 1000 ms
ZooKeeper open() {
    try {
        return new ZooKeeper(connectString(), 8000, event -> {
            if (event.getState() == Watcher.Event.KeeperState.Expired) open();
        });
    } catch (IOException e) {
        throw new UncheckedIOException(e);
    }
}

void keepRegistered(String folder) throws Exception {
    open().create(folder + "/member-", new byte[0],
            ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
}
