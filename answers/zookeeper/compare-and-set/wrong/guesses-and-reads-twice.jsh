// caught by: no-lost-reply-is-counted-twice
// Version and value come by two requests, in the safe order. After a lost connection a value that has moved on by one is
// taken for its own doing: somebody else may have counted.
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
        read(path, stat);
        int seen = read(path, new Stat());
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
