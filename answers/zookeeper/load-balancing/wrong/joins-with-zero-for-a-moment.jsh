// caught by: a-new-server-gets-its-share
// Creates the new server at 0 and raises its count afterwards, so the requests in between all go to it.
/predict requests-to-the-new-one 12
record Load(String name, long count, int version) {}
Load lowest(String pool) throws Exception {
    Load best = null;
    for (String name : zk.getChildren(pool, false)) {
        try {
            Stat stat = new Stat();
            long count = Long.parseLong(new String(zk.getData(pool + "/" + name, false, stat)));
            if (best == null || count < best.count()) best = new Load(name, count, stat.getVersion());
        } catch (KeeperException.NoNodeException e) { }
    }
    return best;
}
String choose(String pool) throws Exception {
    while (true) {
        Load best = lowest(pool);
        if (best == null) {
            if (zk.getChildren(pool, false).isEmpty()) throw new IllegalStateException("no servers");
            continue;
        }
        try {
            zk.setData(pool + "/" + best.name(), Long.toString(best.count() + 1).getBytes(), best.version());
            return best.name();
        } catch (KeeperException.BadVersionException | KeeperException.NoNodeException e) {
            Thread.sleep(ThreadLocalRandom.current().nextInt(20));
        }
    }
}
void addServer(String pool, String name) throws Exception {
    Load best = lowest(pool);
    zk.create(pool + "/" + name, "0".getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    if (best != null) zk.setData(pool + "/" + name, Long.toString(best.count()).getBytes(), -1);
}
