// caught by: what-came-back-is-counted
// It compares two Integer versions with !=, which is always true from version 128 on.
void increment(String path) throws Exception {
    while (true) {
        Stat stat = new Stat();
        long next = Long.parseLong(new String(zk.getData(path, false, stat))) + 1;
        Integer seen = stat.getVersion();
        Integer now = zk.exists(path, false).getVersion();
        if (seen != now) continue;
        try {
            zk.setData(path, ("" + next).getBytes(), seen);
            return;
        } catch (KeeperException.BadVersionException e) {
            // Another client was faster.
        }
    }
}
