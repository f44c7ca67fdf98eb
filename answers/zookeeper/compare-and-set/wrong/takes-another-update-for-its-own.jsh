// caught by: no-lost-reply-is-counted-twice
// After a lost connection it looks whether the counter has moved on by one. If another client has counted too, it counts again.
int read(String path, Stat stat) throws Exception {
    while (true) {
        try {
            return Integer.parseInt(new String(zk.getData(path, false, stat)));
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(50);
        }
    }
}
void increment(String path) throws Exception {
    while (true) {
        Stat stat = new Stat();
        int seen = read(path, stat);
        try {
            zk.setData(path, Integer.toString(seen + 1).getBytes(), stat.getVersion());
            return;
        } catch (KeeperException.BadVersionException e) {
            // somebody was faster
        } catch (KeeperException.ConnectionLossException e) {
            if (read(path, new Stat()) == seen + 1) {
                return;
            }
        }
    }
}
