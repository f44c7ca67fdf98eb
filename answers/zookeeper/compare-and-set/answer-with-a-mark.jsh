// passes: extended
// The update and a mark are made in one transaction: after a lost connection the mark tells whether it was made.
boolean isMade(String mark) throws Exception {
    while (true) {
        try {
            return zk.exists(mark, false) != null;
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(50);
        }
    }
}
long read(String path, Stat stat) throws Exception {
    while (true) {
        try {
            return Long.parseLong(new String(zk.getData(path, false, stat)));
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(50);
        }
    }
}
void increment(String path) throws Exception {
    String mark = path + "-by-" + UUID.randomUUID();
    boolean made = false;
    while (!made) {
        Stat stat = new Stat();
        long seen = read(path, stat);
        try {
            zk.transaction()
                .create(mark, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT)
                .setData(path, Long.toString(seen + 1).getBytes(), stat.getVersion())
                .commit();
            made = true;
        } catch (KeeperException.BadVersionException e) {
            // Somebody was faster.
        } catch (KeeperException.ConnectionLossException e) {
            made = isMade(mark);
        }
    }
    zk.delete(mark, -1);
}
