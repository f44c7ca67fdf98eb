// caught by: newest-value-is-reported
// It never reports a value twice, so it misses a value that comes again.
void follow(String path) throws Exception {
    Set<String> seen = new HashSet<>();
    BlockingQueue<WatchedEvent> events = new LinkedBlockingQueue<>();
    Watcher watcher = events::add;
    while (true) {
        String text = new String(zk.getData(path, watcher, null));
        if (seen.add(text)) report("value", text);
        events.take();
    }
}
