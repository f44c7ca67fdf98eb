// Keeps exactly one ephemeral znode below folder, through lost connections and expired sessions.
void keepRegistered(String folder) throws Exception {
    // TODO: open a client with new ZooKeeper(connectString(), 10_000, watcher) and create the znode.
    // TODO: decide what to do on Disconnected, and what on Expired.
    throw new UnsupportedOperationException("keepRegistered is not written yet");
}
