// caught by: extended
// Async subscriber. A guard against opening two clients is never reset, so the first expiry is
// survived and the second leaves the settings stale without any exception.
String encode(Map<String, String> m) { var j = new StringJoiner(","); m.forEach((k, v) -> j.add(k + "=" + v)); return j.toString(); }
TreeMap<String, String> decode(String t) { var m = new TreeMap<String, String>(); if (!t.isEmpty()) for (String p : t.split(",")) m.put(p.split("=", 2)[0], p.split("=", 2)[1]); return m; }
boolean publish(String path, int revision, Map<String, String> settings) throws Exception {
    if (revision < 1) return false;
    try { zk.setData(path, encode(settings).getBytes(), revision - 1); return true; }
    catch (KeeperException.BadVersionException e) { return false; }
}
class Follower implements Watcher, AsyncCallback.DataCallback {
    ZooKeeper client; String path; boolean reconnecting;
    synchronized void open() throws java.io.IOException { client = new ZooKeeper(connectString(), 10_000, this); }
    public synchronized void process(WatchedEvent e) {
        if (e.getState() == Event.KeeperState.SyncConnected) client.getData(path, this, this, null);
        if (e.getState() == Event.KeeperState.Expired && !reconnecting) {
            reconnecting = true;
            try { open(); } catch (java.io.IOException x) { throw new java.io.UncheckedIOException(x); }
        }
    }
    public void processResult(int rc, String p, Object c, byte[] data, Stat s) { if (rc == 0) report("config", decode(new String(data))); }
}
void followConfig(String path) throws Exception { var f = new Follower(); f.path = path; f.open(); }
