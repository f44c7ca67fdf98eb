// The events go to a worker, and there is only one, so the reports keep their order.
ExecutorService worker = Executors.newSingleThreadExecutor();
void follow(String path) {
    worker.submit(() -> {
        byte[] value = zk.getData(path, event -> {
            if (event.getType() != Watcher.Event.EventType.None) follow(path);
        }, null);
        report("value", new String(value));
        return null;
    });
}
