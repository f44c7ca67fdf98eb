// caught by: a-new-server-gets-its-share
// addServer assumes that the pool has an instance already.
// the model answer
void addServer(String pool, String name) throws Exception {
    Instance least = leastUsed(pool);
    long count = least.count();
    zk.create(pool + "/" + name, Long.toString(count).getBytes(),
            ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
}
