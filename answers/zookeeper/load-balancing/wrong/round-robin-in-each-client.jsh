// caught by: least-used-is-chosen
// Each client takes the servers in turn and ignores the counts.
/predict requests-to-the-new-one 12

int[] turn = {0};
record Server(String name, int count, int version) {}

Server leastUsed(String pool) throws Exception {
    List<Server> servers = new ArrayList<>();
    for (String name : zk.getChildren(pool, false)) {
        Stat stat = new Stat();
        int count = Integer.parseInt(new String(zk.getData(pool + "/" + name, false, stat)));
        servers.add(new Server(name, count, stat.getVersion()));
    }
    return servers.get(turn[0]++ % servers.size());
}

String choose(String pool) throws Exception {
    while (true) {
        try {
            Server least = leastUsed(pool);
            zk.setData(pool + "/" + least.name(), Integer.toString(least.count() + 1).getBytes(), least.version());
            return least.name();
        } catch (KeeperException.BadVersionException | KeeperException.NoNodeException e) {
            continue;
        }
    }
}

void addServer(String pool, String name) throws Exception {
    int count = leastUsed(pool).count();
    zk.create(pool + "/" + name, Integer.toString(count).getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
}
