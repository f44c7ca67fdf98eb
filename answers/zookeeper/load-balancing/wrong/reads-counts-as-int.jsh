// caught by: least-used-is-chosen
// It parses a count as an int.
// the model answer
Instance leastUsed(String pool) throws Exception {
    Instance least = null;
    for (String name : zk.getChildren(pool, false)) {
        try {
            Stat stat = new Stat();
            byte[] data = zk.getData(pool + "/" + name, false, stat);
            long count = Integer.parseInt(new String(data));
            if (least == null || count < least.count()) {
                least = new Instance(name, count, stat.getVersion());
            }
        } catch (KeeperException.NoNodeException e) {
        }
    }
    return least;
}
