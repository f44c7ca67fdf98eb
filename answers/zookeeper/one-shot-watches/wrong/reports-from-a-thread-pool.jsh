// caught by: values-were-read
// Each event gets a worker of its own, so a later report can overtake an earlier one.
ExecutorService workers = Executors.newCachedThreadPool();
void follow(String path) {
    workers.submit(() -> {
        byte[] value = zk.getData(path, event -> {
            if (event.getType() != Watcher.Event.EventType.None) follow(path);
        }, null);
        report("value", new String(value));
        return null;
    });
}
