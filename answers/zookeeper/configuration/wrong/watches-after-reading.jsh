// caught by: changes-reach-all-workers
// Reads, and sets the watch with a second request, so it misses a revision between the two.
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
        zk.setData(path, encode(settings).getBytes(), revision - 1);
        return true;
    } catch (KeeperException.BadVersionException e) { return false; }
}
void followConfig(String path) throws Exception {
    Semaphore changed = new Semaphore(0);
    Watcher w = e -> changed.release();
    while (true) {
        try {
            report("config", decode(new String(zk.getData(path, false, null))));
            zk.exists(path, w);
            changed.acquire();
        } catch (KeeperException.ConnectionLossException e) { Thread.sleep(200); }
    }
}
