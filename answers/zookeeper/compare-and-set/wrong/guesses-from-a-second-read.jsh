// caught by: no-lost-request-is-taken-for-done
// After a lost connection it reads the counter again, and takes another client's update for its own.
long readCounter(String path, Stat stat) throws Exception {
    while (true) {
        try { return Long.parseLong(new String(zk.getData(path, false, stat), StandardCharsets.UTF_8)); }
        catch (KeeperException.ConnectionLossException e) { Thread.sleep(100); }
    }
}
void increment(String path) throws Exception {
    while (true) {
        Stat stat = new Stat();
        long next = readCounter(path, stat) + 1;
        try {
            zk.setData(path, Long.toString(next).getBytes(StandardCharsets.UTF_8), stat.getVersion());
            return;
        } catch (KeeperException.ConnectionLossException e) {
            if (readCounter(path, new Stat()) == next) return;
            throw e;
        } catch (KeeperException.BadVersionException e) {
            Thread.sleep(ThreadLocalRandom.current().nextInt(15));
        }
    }
}
