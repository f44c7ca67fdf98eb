// caught by: rejoins-after-expiry
// The path of the event Expired is null, so the watcher throws and never joins again.
ZooKeeper memberClient;
String memberPath;
String memberStatus;
void connect() throws Exception {
    memberClient = new ZooKeeper(connectString(), 10_000, e -> {
        if (e.getPath().equals(memberPath)) System.out.println("my znode: " + e.getType());
        if (e.getState() == Watcher.Event.KeeperState.Expired) {
            try { connect(); } catch (Exception x) { x.printStackTrace(); }
        }
    });
    memberClient.create(memberPath, memberStatus.getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
}
void join(String group, String name) throws Exception {
    memberPath = group + "/" + name;
    memberStatus = "starting";
    connect();
}
void setStatus(String status) throws Exception { memberStatus = status; memberClient.setData(memberPath, status.getBytes(), -1); }
void leave() throws Exception { memberClient.close(); }
void watchGroup(String group) throws Exception {
    Semaphore changed = new Semaphore(0);
    Watcher w = e -> changed.release();
    while (true) {
        TreeMap<String, String> members = new TreeMap<>();
        for (String c : zk.getChildren(group, w)) {
            try { members.put(c, new String(zk.getData(group + "/" + c, w, null))); }
            catch (KeeperException.NoNodeException e) { }
        }
        report("members", members);
        changed.acquire();
    }
}
