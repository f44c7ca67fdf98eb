// caught by: asks-only-when-told
// It waits for its watch, and then does not believe the first answer.
void follow(String path) throws Exception {
    BlockingQueue<WatchedEvent> events = new LinkedBlockingQueue<>();
    Watcher watcher = events::add;
    while (true) {
        for (int again = 0; again < 30; again++) {
            zk.getData(path, watcher, null);
        }
        report("value", new String(zk.getData(path, watcher, null)));
        events.take();
    }
}
