// caught by: a-leaving-server-is-skipped
// Throws when a server leaves between getChildren and getData.
/predict requests-to-the-new-one 12

record Server(String name, int count, int version) {}

Server leastUsed(String pool) throws Exception {
    List<Server> servers = new ArrayList<>();
    for (String name : zk.getChildren(pool, false)) {
        Stat stat = new Stat();
        int count = Integer.parseInt(new String(zk.getData(pool + "/" + name, false, stat)));
        servers.add(new Server(name, count, stat.getVersion()));
    }
    return Collections.min(servers, Comparator.comparing(Server::count));
}

String choose(String pool) throws Exception {
    while (true) {
        try {
            Server least = leastUsed(pool);
            zk.setData(pool + "/" + least.name(), Integer.toString(least.count() + 1).getBytes(), least.version());
            return least.name();
        } catch (KeeperException.BadVersionException e) {
            continue;
        }
    }
}

void addServer(String pool, String name) throws Exception {
    int count = leastUsed(pool).count();
    zk.create(pool + "/" + name, Integer.toString(count).getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
}
