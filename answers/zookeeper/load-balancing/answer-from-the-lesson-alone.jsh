// Written by a model from the lesson and the starter file alone.
/predict requests-to-the-new-one 12

String choose(String pool) throws Exception {
    while (true) {
        try {
            String best = null;
            long lowest = Long.MAX_VALUE;
            int version = -1;
            for (String name : zk.getChildren(pool, false)) {
                Stat stat = new Stat();
                long count = Long.parseLong(new String(zk.getData(pool + "/" + name, false, stat)));
                if (count < lowest) {
                    best = name;
                    lowest = count;
                    version = stat.getVersion();
                }
            }
            if (best == null) throw new IllegalStateException("the pool is empty");
            zk.setData(pool + "/" + best, String.valueOf(lowest + 1).getBytes(), version);
            return best;
        } catch (KeeperException.BadVersionException | KeeperException.NoNodeException e) {
            // choose again
        }
    }
}

void addServer(String pool, String name) throws Exception {
    List<Long> counts = new ArrayList<>();
    for (String other : zk.getChildren(pool, false)) {
        try {
            counts.add(Long.parseLong(new String(zk.getData(pool + "/" + other, false, null))));
        } catch (KeeperException.NoNodeException e) {
            // left meanwhile
        }
    }
    long start = counts.isEmpty() ? 0 : Collections.min(counts);
    zk.create(pool + "/" + name, String.valueOf(start).getBytes(),
            ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
}
