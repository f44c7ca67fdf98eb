// caught by: offline-servers-are-dropped
// Stops following when a server goes between getChildren and getData.
import java.util.concurrent.atomic.*;

AtomicReference<List<String>> online = new AtomicReference<>(List.of());
AtomicInteger turn = new AtomicInteger();

List<String> readServers(String path, Watcher watcher) throws Exception {
    List<String> addresses = new ArrayList<>();
    for (String child : zk.getChildren(path, watcher)) {
        try {
            addresses.add(new String(zk.getData(path + "/" + child, false, null)));
        } catch (KeeperException.NoNodeException e) {
            throw e;
        }
    }
    return addresses;
}

void discover(String path) throws Exception {
    Semaphore changed = new Semaphore(0);
    Watcher watcher = event -> changed.release();
    online.set(readServers(path, watcher));
    CompletableFuture.runAsync(() -> {
        while (zk.getState().isAlive()) {
            try {
                changed.acquire();
                online.set(readServers(path, watcher));
            } catch (KeeperException.ConnectionLossException e) {
                changed.release();
            } catch (Exception e) {
                return;
            }
        }
    }, task -> new Thread(task).start());
}

String pick() throws Exception {
    List<String> addresses = online.get();
    return addresses.get(Math.floorMod(turn.getAndIncrement(), addresses.size()));
}
