// caught by: rejoins-after-expiry
// The observer reads and watches only names that it does not know yet and ignores NodeDeleted; a member that leaves and returns before the next listing keeps its old status and has no data watch.
ZooKeeper memberClient;
String memberPath;
String memberStatus;
void connectMember() throws Exception {
    memberClient = new ZooKeeper(connectString(), 10_000, event -> {
        if (event.getState() == Watcher.Event.KeeperState.Expired) {
            try { connectMember(); } catch (Exception e) { e.printStackTrace(); }
        }
    });
    memberClient.create(memberPath, memberStatus.getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
}
void join(String group, String name) throws Exception {
    memberPath = group + "/" + name;
    memberStatus = "starting";
    connectMember();
}
void setStatus(String status) throws Exception {
    memberStatus = status;
    memberClient.setData(memberPath, status.getBytes(), -1);
}
void leave() throws Exception { memberClient.close(); }
void watchGroup(String group) throws Exception {
    BlockingQueue<WatchedEvent> events = new LinkedBlockingQueue<>();
    Watcher watcher = events::add;
    TreeMap<String, String> members = new TreeMap<>();
    WatchedEvent event = null;
    while (true) {
        List<String> toRead = new ArrayList<>();
        if (event == null || event.getType() == Watcher.Event.EventType.NodeChildrenChanged) {
            List<String> names = zk.getChildren(group, watcher);
            members.keySet().retainAll(names);
            for (String name : names) if (!members.containsKey(name)) toRead.add(name);
        } else if (event.getType() == Watcher.Event.EventType.NodeDataChanged) {
            toRead.add(event.getPath().substring(group.length() + 1));
        }
        for (String name : toRead) {
            try {
                members.put(name, new String(zk.getData(group + "/" + name, watcher, null)));
            } catch (KeeperException.NoNodeException left) {
                members.remove(name);
            }
        }
        report("members", new TreeMap<>(members));
        event = events.take();
    }
}
