// caught by: late-write-is-refused
// The token is the time of day, which differs between machines.
void lead(String path) throws Exception {
    Stat stat = new Stat();
    String mine = zk.create(path + "/candidate-", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL, stat);
    String name = mine.substring(path.length() + 1);
    String before;
    while ((before = new TreeSet<>(zk.getChildren(path, false)).lower(name)) != null) {
        CountDownLatch gone = new CountDownLatch(1);
        if (zk.exists(path + "/" + before, e -> gone.countDown()) != null) gone.await();
    }
    long token = System.currentTimeMillis();
    while (zk.exists(mine, false) != null) {
        report("write", token);
        Thread.sleep(100);
    }
}
