// caught by: one-leader-at-a-time
// Does not list the children again, although its predecessor may have been waiting too.
void lead(String path) throws Exception {
    Stat stat = new Stat();
    String mine = zk.create(path + "/candidate-", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL, stat);
    String name = mine.substring(path.length() + 1);
    String before = new TreeSet<>(zk.getChildren(path, false)).lower(name);
    if (before != null) {
        CountDownLatch gone = new CountDownLatch(1);
        if (zk.exists(path + "/" + before, e -> { if (e.getType() == Watcher.Event.EventType.NodeDeleted) gone.countDown(); }) != null) gone.await();
    }
    while (zk.exists(mine, false) != null) {
        report("write", stat.getCzxid());
        Thread.sleep(100);
    }
}
