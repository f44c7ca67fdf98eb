// Each member runs in its own JVM, with its own copy of these variables.
ZooKeeper memberClient;
String memberPath;
String memberStatus;

// Adds this member with the status "starting", and again with its last status after each expiry.
void join(String group, String name) throws Exception {
    // TODO: open a client with new ZooKeeper(connectString(), 10_000, watcher) and create an ephemeral znode.
    // TODO: do both again when the watcher gets the state Expired.
    // TODO: the old znode may still exist then. Wait until it is gone.
    throw new UnsupportedOperationException("join is not written yet");
}

void setStatus(String status) throws Exception {
    // TODO: remember the status, and write it to the znode.
    throw new UnsupportedOperationException("setStatus is not written yet");
}

void leave() throws Exception {
    // TODO: make the znode go at once.
    throw new UnsupportedOperationException("leave is not written yet");
}

// Calls report("members", a TreeMap from name to status) now and after each change.
void watchGroup(String group) throws Exception {
    // TODO: watch the children, and the data of each child.
    throw new UnsupportedOperationException("watchGroup is not written yet");
}
