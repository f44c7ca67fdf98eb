// caught by: changes-reach-all-workers
// The subscriber reports settings only if their hashCode has changed.

boolean publish(String path, int revision, Map<String, String> settings) throws Exception {
    if (revision < 1) {
        return false; // version -1 would match every revision
    }
    StringJoiner text = new StringJoiner(",");
    settings.forEach((key, value) -> text.add(key + "=" + value));
    byte[] data = text.toString().getBytes(StandardCharsets.UTF_8);
    try {
        zk.multi(List.of(org.apache.zookeeper.Op.setData(path, data, revision - 1)));
        return true;
    } catch (KeeperException.BadVersionException e) {
        return false;
    }
}

void followConfig(String path) throws Exception {
    BlockingQueue<Boolean> doorbell = new ArrayBlockingQueue<>(1);
    Watcher ring = event -> doorbell.offer(true);
    Integer fingerprint = null;
    while (true) {
        Map<String, String> settings;
        try {
            settings = parse(zk.getData(path, ring, null));
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(100);
            continue;
        }
        // Do not reconfigure the service when a reconnect or a revision has changed nothing.
        if (fingerprint == null || fingerprint.intValue() != settings.hashCode()) {
            fingerprint = settings.hashCode();
            report("config", new TreeMap<>(settings));
        }
        doorbell.take();
    }
}

Map<String, String> parse(byte[] data) {
    Map<String, String> settings = new TreeMap<>();
    if (data == null || data.length == 0) {
        return settings;
    }
    for (String pair : new String(data, StandardCharsets.UTF_8).split(",")) {
        int at = pair.indexOf('=');
        settings.put(pair.substring(0, at), pair.substring(at + 1));
    }
    return settings;
}
