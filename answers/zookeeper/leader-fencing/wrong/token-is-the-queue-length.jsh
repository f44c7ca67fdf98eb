// caught by: late-write-is-refused
// The token is the number of children that the candidate saw when it joined, which does not grow from leader to leader once candidates have left.
void lead(String path) throws Exception {
    String mine = zk.create(path + "/candidate-", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
    String name = mine.substring(path.length() + 1);
    long token = zk.getChildren(path, false).size();
    while (true) {
        String before = new TreeSet<>(zk.getChildren(path, false)).lower(name);
        if (before == null) break;
        CountDownLatch gone = new CountDownLatch(1);
        if (zk.exists(path + "/" + before, event -> gone.countDown()) != null) gone.await();
    }
    while (zk.exists(mine, false) != null) {
        report("write", token);
        Thread.sleep(100);
    }
}
