// caught by: the-next-one-follows
// The watch is set outside the monitor and wait() has no condition, so a notify that comes before the wait is lost and the copy sleeps for ever.
String joinQueue(String lock) throws Exception {
    String tag = UUID.randomUUID() + "-";
    boolean tried = false;
    while (true) {
        try {
            if (tried) {
                zk.sync(lock);
                for (String child : zk.getChildren(lock, false)) if (child.startsWith(tag)) return child;
            }
            tried = true;
            return zk.create(lock + "/" + tag, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL).substring(lock.length() + 1);
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(100);
        }
    }
}
void work(String lock) throws Exception {
    String me = joinQueue(lock);
    Object monitor = new Object();
    while (true) {
        List<String> queue = zk.getChildren(lock, false);
        queue.sort(Comparator.comparing(n -> n.substring(n.length() - 10)));
        int place = queue.indexOf(me);
        if (place == 0) break;
        Stat before = zk.exists(lock + "/" + queue.get(place - 1), event -> { synchronized (monitor) { monitor.notifyAll(); } });
        if (before != null) {
            synchronized (monitor) { monitor.wait(); }
        }
    }
    report("acquired");
    if (zk.exists(lock + "/" + me, false) == null) return;
    report("use");
    report("released");
    zk.delete(lock + "/" + me, -1);
}
