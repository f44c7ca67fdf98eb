// caught by: old-leader-steps-down
// Leads again after an expiry if the old session's znode is still the first.
// Published: https://github.com/apache/curator/issues/1211
void lead(String path) throws Exception {
    ZooKeeper client = zk;
    Stat stat = new Stat();
    String mine = "";
    while (true) {
        try {
            var queue = client.getChildren(path, false).stream()
                    .map(name -> path + "/" + name).sorted().toList();
            int place = queue.indexOf(mine);
            if (place < 0) {
                mine = client.create(path + "/candidate-", new byte[0],
                        ZooDefs.Ids.OPEN_ACL_UNSAFE,
                        CreateMode.EPHEMERAL_SEQUENTIAL, stat);
            } else if (place > 0) {
                CountDownLatch changed = new CountDownLatch(1);
                Watcher watcher = event -> changed.countDown();
                if (client.exists(queue.get(place - 1), watcher) != null) {
                    changed.await();
                }
            } else {
                while (client.getState().isConnected()) {
                    report("write", stat.getCzxid());
                    Thread.sleep(100);
                }
            }
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(100);
        } catch (KeeperException.SessionExpiredException e) {
            client = new ZooKeeper(connectString(), 10_000, event -> {});
        }
    }
}
