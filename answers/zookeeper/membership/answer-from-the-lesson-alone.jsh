// Written by a model from the lesson and the starter file alone, except for the test of the owner.
ZooKeeper memberClient;
String memberPath;
String memberStatus;
Object memberLock = new Object();

void connectMember() throws Exception {
    synchronized (memberLock) {
        if (memberPath == null) return;
        memberClient = new ZooKeeper(connectString(), 10_000, event -> {
            if (event.getState() == Watcher.Event.KeeperState.Expired) {
                try {
                    connectMember();
                } catch (Exception e) {
                    e.printStackTrace();
                }
            }
        });
        while (true) {
            try {
                memberClient.create(memberPath, memberStatus.getBytes(),
                        ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                return;
            } catch (KeeperException.NodeExistsException e) {
                Stat stat = memberClient.exists(memberPath, false);
                if (stat != null && stat.getEphemeralOwner() == memberClient.getSessionId()) {
                    return; // my earlier create got through
                }
                Thread.sleep(200);
            } catch (KeeperException.ConnectionLossException e) {
                Thread.sleep(200);
            }
        }
    }
}

void join(String group, String name) throws Exception {
    memberPath = group + "/" + name;
    memberStatus = "starting";
    connectMember();
}

void setStatus(String status) throws Exception {
    synchronized (memberLock) {
        memberStatus = status;
        memberClient.setData(memberPath, status.getBytes(), -1);
    }
}

void leave() throws Exception {
    synchronized (memberLock) {
        memberPath = null;
        memberClient.close();
    }
}

void watchGroup(String group) throws Exception {
    java.util.concurrent.Semaphore changed = new java.util.concurrent.Semaphore(0);
    Watcher watcher = event -> changed.release();
    while (true) {
        try {
            TreeMap<String, String> members = new TreeMap<>();
            for (String name : zk.getChildren(group, watcher)) {
                try {
                    members.put(name, new String(zk.getData(group + "/" + name, watcher, null)));
                } catch (KeeperException.NoNodeException e) {
                    // left meanwhile
                }
            }
            report("members", members);
            changed.acquire();
            changed.drainPermits();
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(500);
        }
    }
}
