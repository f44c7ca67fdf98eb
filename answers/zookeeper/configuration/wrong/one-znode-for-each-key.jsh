// caught by: only-published-revisions
// Writes all keys in one multi, but a follower reads them one by one.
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
        List<Op> writes = new ArrayList<>(List.of(Op.setData(path, new byte[0], revision - 1)));
        List<String> old = zk.getChildren(path, false);
        old.forEach(key -> writes.add(Op.setData(path + "/" + key, settings.getOrDefault(key, "").getBytes(), -1)));
        settings.forEach((key, value) -> {
            if (!old.contains(key)) writes.add(Op.create(path + "/" + key, value.getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        });
        zk.multi(writes);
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
            Map<String, String> settings = new TreeMap<>();
            zk.exists(path, watcher);
            for (String key : zk.getChildren(path, false)) {
                byte[] value = zk.getData(path + "/" + key, false, null);
                if (value.length > 0) settings.put(key, new String(value));
            }
            report("config", settings);
            changed.acquire();
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(100);
        }
    }
}
