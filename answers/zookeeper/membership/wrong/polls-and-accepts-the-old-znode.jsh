// caught by: observer-does-not-poll
// Has two mistakes: it polls, and it takes the znode of its expired session for its own.
class Member implements Watcher {
    final String path;
    String status = "starting";
    ZooKeeper client;
    boolean left;

    Member(String path) { this.path = path; }

    synchronized void open() throws Exception {
        client = new ZooKeeper(connectString(), 10_000, this);
        while (true) {
            try {
                client.create(path, status.getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                return;
            } catch (KeeperException.NodeExistsException alreadyThere) {
                return;
            } catch (KeeperException.ConnectionLossException lost) {
                Thread.sleep(200);
            } catch (KeeperException.SessionExpiredException expired) {
                return; // The event Expired follows.
            }
        }
    }

    public synchronized void process(WatchedEvent event) {
        if (left || event.getState() != Watcher.Event.KeeperState.Expired) return;
        try {
            open();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    synchronized void set(String next) throws Exception {
        status = next;
        client.setData(path, next.getBytes(), -1);
    }

    synchronized void close() throws Exception {
        left = true;
        client.close();
    }
}

Member member;

void join(String group, String name) throws Exception {
    member = new Member(group + "/" + name);
    member.open();
}

void setStatus(String status) throws Exception { member.set(status); }

void leave() throws Exception { member.close(); }

void watchGroup(String group) throws Exception {
    Semaphore woken = new Semaphore(0);
    Watcher watcher = event -> woken.release();
    while (true) {
        try {
            woken.drainPermits();
            TreeMap<String, String> members = new TreeMap<>();
            for (String name : zk.getChildren(group, watcher)) {
                try {
                    members.put(name, new String(zk.getData(group + "/" + name, watcher, null)));
                } catch (KeeperException.NoNodeException gone) {
                    // It has left.
                }
            }
            report("members", members);
            woken.tryAcquire(200, TimeUnit.MILLISECONDS);
        } catch (KeeperException.ConnectionLossException lost) {
            Thread.sleep(200);
        }
    }
}
