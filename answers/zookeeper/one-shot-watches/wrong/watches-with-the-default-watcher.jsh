// caught by: newest-value-is-reported
// watch=true does not set this watcher again. It selects the client's default watcher, which gets the next event.
synchronized void readAgain(String path) {
    try {
        report("value", new String(zk.getData(path, true, null)));
    } catch (KeeperException | InterruptedException e) {
        throw new IllegalStateException(e);
    }
}
synchronized void follow(String path) throws Exception {
    report("value", new String(zk.getData(path, event -> readAgain(path), null)));
}
