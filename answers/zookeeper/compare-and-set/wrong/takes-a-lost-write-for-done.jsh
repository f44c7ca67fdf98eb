// caught by: no-lost-request-is-taken-for-done
// needs fault: LostRequest
// It knows that a read may be tried again, and believes that a write which was sent has arrived.
void increment(String path) throws Exception {
    while (true) {
        Stat stat = new Stat();
        int seen;
        try {
            seen = Integer.parseInt(new String(zk.getData(path, false, stat)));
        } catch (KeeperException.ConnectionLossException e) {
            continue;
        }
        try {
            zk.setData(path, Integer.toString(seen + 1).getBytes(), stat.getVersion());
            return;
        } catch (KeeperException.ConnectionLossException e) {
            return;
        } catch (KeeperException.BadVersionException e) {
            // once more
        }
    }
}
