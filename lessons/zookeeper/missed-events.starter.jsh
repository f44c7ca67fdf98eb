// The children of path with their values. Every read sets a watch.
Map<String, String> readAll(ZooKeeper client, String path, Watcher watcher) throws Exception {
    Map<String, String> children = new TreeMap<>();
    // TODO: getChildren, then getData for each child. A child may have gone meanwhile.
    return children;
}

void mirror(String path) throws Exception {
    Semaphore changed = new Semaphore(0);
    Watcher watcher = event -> changed.release();
    ZooKeeper client = zk;
    // TODO: in a loop, report and then wait for the watcher.
    // TODO: handle ConnectionLossException and SessionExpiredException.
    report("mirror", readAll(client, path, watcher));
}
