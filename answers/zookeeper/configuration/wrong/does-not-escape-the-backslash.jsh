// caught by: changes-reach-all-workers
// It escapes line breaks, but not the backslash.
String encode(Map<String, String> settings) {
    List<String> pairs = new ArrayList<>();
    for (String key : settings.keySet()) {
        pairs.add(key + "=" + settings.get(key));
    }
    return String.join(",", pairs).replace("\n", "\\n"); // one line, so that zk get stays readable
}

Map<String, String> decode(String text) {
    Map<String, String> settings = new TreeMap<>();
    if (text.isEmpty()) {
        return settings;
    }
    for (String pair : text.replace("\\n", "\n").split(",")) {
        String[] keyAndValue = pair.split("=", 2);
        settings.put(keyAndValue[0], keyAndValue[1]);
    }
    return settings;
}

boolean publish(String path, int revision, Map<String, String> settings) throws Exception {
    if (revision < 1) return false;
    try {
        zk.setData(path, encode(settings).getBytes(StandardCharsets.UTF_8), revision - 1);
        return true;
    } catch (KeeperException.BadVersionException e) {
        return false;
    }
}

void followConfig(String path) throws Exception {
    Semaphore changed = new Semaphore(0);
    Watcher watcher = event -> changed.release();
    while (true) {
        try {
            changed.drainPermits();
            byte[] data = zk.getData(path, watcher, null);
            String text = data == null ? "" : new String(data, StandardCharsets.UTF_8);
            report("config", new TreeMap<String, String>(decode(text)));
            changed.acquire();
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(100);
        }
    }
}
