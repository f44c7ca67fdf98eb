// Adds one child with the value id to log, and returns when it is stored.
void append(String log, String id) throws Exception {
    // TODO: this throws ConnectionLossException when the majority is lost. Try again, without adding a second entry.
    zk.create(log + "/entry-", id.getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
}
