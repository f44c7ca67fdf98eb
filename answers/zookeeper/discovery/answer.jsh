import java.util.concurrent.atomic.*;

// The background thread sets these while other threads call pick.
AtomicReference<List<String>> online = new AtomicReference<>(List.of());
AtomicReference<Exception> failure = new AtomicReference<>();

AtomicInteger turn = new AtomicInteger();
ZooKeeper discoveryClient;

void discover(String path) throws Exception {
    // Session events cause a refresh too, so an expiry cannot go unnoticed.
    Semaphore changed = new Semaphore(0);
    Watcher watcher = event -> changed.release();
    refresh(path, watcher);

    // On a separate thread, retries do not delay the client's other events.
    new Thread(() -> {
        try {
            while (true) {
                changed.acquire();
                refresh(path, watcher);
            }
        } catch (Exception e) {
            // This thread has no caller, so pick has to report the error.
            failure.set(e);
        }
    }).start();
}

String pick() {
    if (failure.get() != null) {
        throw new IllegalStateException("Discovery has ended.", failure.get());
    }
    List<String> addresses = online.get();
    if (addresses.isEmpty()) {
        throw new IllegalStateException("No instance is online.");
    }
    // Unlike %, floorMod is never negative, even after the counter overflows.
    int index = Math.floorMod(turn.getAndIncrement(), addresses.size());
    return addresses.get(index);
}

// The old addresses stay in use until all new ones have been read.
void refresh(String path, Watcher watcher) throws Exception {
    while (true) {
        // A client whose session has expired never works again.
        if (discoveryClient == null || !discoveryClient.getState().isAlive()) {
            discoveryClient =
                    new ZooKeeper(connectString(), 10_000, event -> {});
        }
        try {
            online.set(readAddresses(discoveryClient, path, watcher));
            return;
        } catch (KeeperException.ConnectionLossException
                | KeeperException.SessionExpiredException e) {
            // We may have no watch now, so do not wait for an event.
            Thread.sleep(100);
        }
    }
}

List<String> readAddresses(ZooKeeper client, String path, Watcher watcher)
        throws Exception {
    List<String> addresses = new ArrayList<>();
    boolean outdated = false;
    for (String child : client.getChildren(path, watcher)) {
        try {
            byte[] data = client.getData(path + "/" + child, false, null);
            if (data != null) {
                addresses.add(new String(data));
            }
        } catch (KeeperException.NoNodeException e) {
            // This instance has gone offline since getChildren.
            outdated = true;
        }
    }
    if (outdated && addresses.isEmpty()) {
        // Others may have replaced the listed instances. If we stored the
        // empty list, an outage could leave pick without any address.
        return readAddresses(client, path, watcher);
    }
    return addresses;
}
