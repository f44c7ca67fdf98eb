void lead(String path) throws Exception {
    Stat stat = new Stat();
    String mine = zk.create(path + "/candidate-", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL, stat);
    String me = mine.substring(path.length() + 1);
    long token = stat.getCzxid();
    while (true) {
        List<String> queue = new ArrayList<>(zk.getChildren(path, false));
        Collections.sort(queue);
        int place = queue.indexOf(me);
        if (place < 0) return;
        if (place == 0) break;
        CountDownLatch moved = new CountDownLatch(1);
        if (zk.exists(path + "/" + queue.get(place - 1), e -> moved.countDown()) != null) moved.await();
    }
    CountDownLatch deposed = new CountDownLatch(1);
    Watcher onMine = e -> {
        if (e.getState() == Watcher.Event.KeeperState.Expired || e.getType() == Watcher.Event.EventType.NodeDeleted) deposed.countDown();
    };
    if (zk.exists(mine, onMine) == null) return;
    do {
        report("write", token);
    } while (!deposed.await(100, TimeUnit.MILLISECONDS));
}
