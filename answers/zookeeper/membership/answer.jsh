// Once there is a client, its watcher uses these three variables too, so they
// need memberLock. memberPath is null once the member has left.
ZooKeeper memberClient;
String memberPath;
String memberStatus;
Object memberLock = new Object();

void join(String group, String name) throws Exception {
    memberPath = group + "/" + name;
    setStatus("starting");
}

void setStatus(String status) throws Exception {
    synchronized (memberLock) {
        memberStatus = status;
    }
    register();
}

void leave() throws Exception {
    synchronized (memberLock) {
        memberPath = null;
        // Unlike a delete, this needs no retry. If no server is reachable,
        // the session times out, and the znode is deleted then.
        memberClient.close();
    }
}

// Keeps trying until our znode has our status, or the member has left.
void register() throws Exception {
    while (true) {
        try {
            tryToRegister();
            return;
        } catch (KeeperException.ConnectionLossException
                | KeeperException.SessionExpiredException
                | KeeperException.NodeExistsException e) {
            // The lock is free during this pause, so leave can run.
            Thread.sleep(500);
        }
    }
}

void tryToRegister() throws Exception {
    synchronized (memberLock) {
        if (memberPath == null) {
            return; // The member has left.
        }
        if (memberClient == null || !memberClient.getState().isAlive()) {
            memberClient = new ZooKeeper(connectString(), 10_000,
                    event -> rejoinIfExpired(event));
        }
        writeZnode();
    }
}

// This is safe to repeat, because it recognizes our znode by its owner.
void writeZnode() throws Exception {
    byte[] data = memberStatus.getBytes();
    Stat stat = memberClient.exists(memberPath, false);
    if (stat != null
            && stat.getEphemeralOwner() == memberClient.getSessionId()) {
        memberClient.setData(memberPath, data, -1);
    } else {
        // Throws NodeExistsException until the old session's znode is gone.
        memberClient.create(memberPath, data,
                ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
    }
}

void rejoinIfExpired(WatchedEvent event) {
    if (event.getState() == Watcher.Event.KeeperState.Expired) {
        try {
            register();
        } catch (Exception e) {
            // Retrying does not help with this error, such as a deleted
            // group. The next setStatus throws the same error to its caller.
            e.printStackTrace();
        }
    }
}

void watchGroup(String group) throws Exception {
    while (true) {
        try (var client = new ZooKeeper(connectString(), 10_000, event -> {})) {
            reportChanges(client, group);
        } catch (KeeperException.SessionExpiredException e) {
            // The watches ended with the session, so start with a new client.
        }
    }
}

void reportChanges(ZooKeeper client, String group) throws Exception {
    // Session events end the wait too, so an expiry cannot go unnoticed.
    Semaphore changed = new Semaphore(0);
    Watcher watcher = event -> changed.release();

    while (true) {
        try {
            report("members", readMembers(client, group, watcher));
            changed.acquire();
        } catch (KeeperException.ConnectionLossException e) {
            // The failed read has set no watch, so do not wait for an event.
            Thread.sleep(100);
        }
    }
}

Map<String, String> readMembers(ZooKeeper client, String group,
        Watcher watcher) throws Exception {
    Map<String, String> members = new TreeMap<>();
    for (String name : client.getChildren(group, watcher)) {
        try {
            // The child watch misses changes of status, so watch the data too.
            byte[] data = client.getData(group + "/" + name, watcher, null);
            members.put(name, data == null ? "" : new String(data));
        } catch (KeeperException.NoNodeException e) {
            // This member has left since getChildren.
        }
    }
    return members;
}
