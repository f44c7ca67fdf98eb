// The watcher reads by itself. After a failed read, the SyncConnected event makes it read again.
class Servers implements Watcher {
    final String path;
    volatile List<String> addresses = List.of();

    Servers(String path) { this.path = path; }

    public synchronized void process(WatchedEvent event) {
        if (event != null && event.getState() != Event.KeeperState.SyncConnected) return;
        try {
            List<String> found = new ArrayList<>();
            for (String child : zk.getChildren(path, this)) {
                found.add(new String(zk.getData(path + "/" + child, false, null)));
            }
            addresses = found;
        } catch (KeeperException | InterruptedException e) {
            // A child has gone, so the watch fires again; or the connection is lost, so SyncConnected follows.
        }
    }
}

Servers known;

void discover(String path) {
    known = new Servers(path);
    zk.register(known);
    known.process(null);
}

String pick() {
    List<String> addresses = known.addresses;
    return addresses.get(ThreadLocalRandom.current().nextInt(addresses.size()));
}
