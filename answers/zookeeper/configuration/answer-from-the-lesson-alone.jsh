// Written by a model from the lesson and the starter file alone. decode was later made to accept empty texts.
String encode(Map<String, String> settings) {
    return settings.entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
}

Map<String, String> decode(String text) {
    Map<String, String> settings = new TreeMap<>();
    for (String pair : text.split(",")) {
        if (!pair.isEmpty()) settings.put(pair.split("=", 2)[0], pair.split("=", 2)[1]);
    }
    return settings;
}

boolean publish(String path, int revision, Map<String, String> settings) throws Exception {
    try {
        zk.setData(path, encode(settings).getBytes(), revision - 1);
        return true;
    } catch (KeeperException.BadVersionException e) {
        return false;
    }
}

void followConfig(String path) throws Exception {
    java.util.concurrent.Semaphore changed = new java.util.concurrent.Semaphore(0);
    Watcher watcher = event -> changed.release();
    while (true) {
        try {
            byte[] data = zk.getData(path, watcher, null);
            report("config", new TreeMap<>(decode(new String(data))));
            changed.acquire();
            changed.drainPermits();
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(500);
        }
    }
}
