// caught by: stale-publisher-is-refused
// After a lost connection, takes a higher version as proof of its own write.
// the model answer
boolean publish(String path, int revision, Map<String, String> settings) throws Exception {
    try {
        zk.setData(path, encode(settings).getBytes(), revision - 1);
        return true;
    } catch (KeeperException.BadVersionException e) {
        return false;
    } catch (KeeperException.ConnectionLossException e) {
        return zk.exists(path, false).getVersion() == revision;
    }
}
