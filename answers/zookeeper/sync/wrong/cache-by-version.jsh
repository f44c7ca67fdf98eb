// caught by: read-is-never-stale
// Caches the text by its version, which starts at 0 again when the znode is created anew.
Map<String, Map.Entry<Integer, String>> texts = new ConcurrentHashMap<>();
String readLatest(String path) throws Exception {
    zk.sync(path);
    Stat stat = zk.exists(path, false);
    Map.Entry<Integer, String> known = texts.get(path);
    if (stat != null && known != null && known.getKey() == stat.getVersion()) return known.getValue();
    texts.remove(path);
    if (stat == null) return null;
    try {
        byte[] data = zk.getData(path, false, stat);
        String text = data == null ? "" : new String(data, StandardCharsets.UTF_8);
        texts.put(path, Map.entry(stat.getVersion(), text));
        return text;
    } catch (KeeperException.NoNodeException e) {
        return null;
    }
}
