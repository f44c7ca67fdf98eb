// Written by a model from the lesson and the starter file alone.
import java.util.concurrent.atomic.*;

AtomicReference<List<String>> online = new AtomicReference<>(List.of());
AtomicInteger turn = new AtomicInteger();

class ServerWatcher implements Watcher {
    final String path;

    ServerWatcher(String path) { this.path = path; }

    public void process(WatchedEvent event) {
        if (event.getState() != Watcher.Event.KeeperState.SyncConnected) return;
        try {
            refresh();
        } catch (Exception e) {
            e.printStackTrace();
        }
    }

    synchronized void refresh() throws Exception {
        while (true) {
            try {
                List<String> addresses = new ArrayList<>();
                for (String child : zk.getChildren(path, this)) {
                    try {
                        addresses.add(new String(zk.getData(path + "/" + child, false, null)));
                    } catch (KeeperException.NoNodeException e) {
                        // went offline
                    }
                }
                online.set(addresses);
                return;
            } catch (KeeperException.ConnectionLossException e) {
                Thread.sleep(500);
            }
        }
    }
}

void discover(String path) throws Exception {
    new ServerWatcher(path).refresh();
}

String pick() {
    List<String> servers = online.get();
    if (servers.isEmpty()) throw new IllegalStateException("no server is online");
    return servers.get(Math.floorMod(turn.getAndIncrement(), servers.size()));
}
