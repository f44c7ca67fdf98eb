// caught by: late-write-is-refused
// The token is the session id. Sessions need not join the election in the order in which they were opened.
void lead(String path) throws Exception {
    try (ZooKeeper c = new ZooKeeper(connectString(), 10_000, e -> {})) {
        String mine = c.create(path + "/c-", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
        while (true) {
            var woken = new java.util.concurrent.CountDownLatch(1);
            String before = new TreeSet<>(c.getChildren(path, false)).lower(mine.substring(path.length() + 1));
            if (before == null) break;
            if (c.exists(path + "/" + before, e -> woken.countDown()) != null) woken.await();
        }
        while (c.exists(mine, false) != null) { report("write", c.getSessionId()); Thread.sleep(100); }
    }
}
