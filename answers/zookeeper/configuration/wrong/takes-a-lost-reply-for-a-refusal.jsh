// caught by: stale-publisher-is-refused
// Returns false after a lost connection, although the write may have succeeded.
String encode(Map<String, String> settings) {
    return settings.entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
}

Map<String, String> decode(String text) {
    Map<String, String> settings = new TreeMap<>();
    for (String pair : text.split(",")) {
        settings.put(pair.split("=")[0], pair.split("=")[1]);
    }
    return settings;
}

boolean publish(String path, int revision, Map<String, String> settings) throws Exception {
    try {
        // The znode's dataVersion is the revision.
        zk.setData(path, encode(settings).getBytes(), revision - 1);
        return true;
    } catch (KeeperException e) {
        return false;
    }
}

void followConfig(String path) throws Exception {
    Semaphore changed = new Semaphore(0);
    Watcher watcher = event -> changed.release();
    while (true) {
        try {
            report("config", decode(new String(zk.getData(path, watcher, null))));
            changed.acquire();
        } catch (KeeperException.ConnectionLossException e) {
            // The failed read has set no watch, so try again.
            Thread.sleep(100);
        }
    }
}
