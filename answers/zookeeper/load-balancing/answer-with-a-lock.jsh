// passes: extended
// All callers take one lock outside the pool, so the write needs no version.
/predict requests-to-the-new-one 12

Map.Entry<String, Long> leastUsed(String pool) throws Exception {
    Map<String, Long> counts = new TreeMap<>();
    for (String name : zk.getChildren(pool, false)) {
        counts.put(name, Long.valueOf(new String(zk.getData(pool + "/" + name, false, null))));
    }
    return Collections.min(counts.entrySet(), Map.Entry.comparingByValue());
}

String choose(String pool) throws Exception {
    // Closing the session releases the lock.
    try (ZooKeeper own = new ZooKeeper(connectString(), 10_000, event -> {})) {
        while (true) {
            try {
                own.create(pool + "-lock", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                break;
            } catch (KeeperException.NodeExistsException taken) {
                Thread.sleep(50);
            }
        }
        while (true) {
            try {
                var least = leastUsed(pool);
                own.setData(pool + "/" + least.getKey(), String.valueOf(least.getValue() + 1).getBytes(), -1);
                return least.getKey();
            } catch (KeeperException.NoNodeException left) {
                continue;
            }
        }
    }
}

void addServer(String pool, String name) throws Exception {
    Long count = zk.getChildren(pool, false).isEmpty() ? 0 : leastUsed(pool).getValue();
    zk.create(pool + "/" + name, count.toString().getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
}
