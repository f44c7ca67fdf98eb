// caught by: nothing-is-missed-at-the-start
// Only the report is synchronized, so the first load can replace a newer one.
// the model answer
void reload(String root) {
    try {
        Map<String, String> cache = new TreeMap<>();
        load(root, root, cache);
        synchronized (lock) {
            report("cache", cache);
        }
    } catch (Exception e) {
        // The connection is lost. SyncConnected will cause the next load.
    }
}
