// caught by: least-used-is-chosen
// It compares two counts by their difference as an int, which overflows.
/predict requests-to-the-new-one 12

record Slot(String name, long count, int version) {}

// The instances, least used first.
List<Slot> ranking(String pool) throws Exception {
    List<Slot> slots = new ArrayList<>();
    for (String name : zk.getChildren(pool, false)) {
        try {
            Stat stat = new Stat();
            long count = Long.parseLong(new String(zk.getData(pool + "/" + name, false, stat), StandardCharsets.UTF_8));
            slots.add(new Slot(name, count, stat.getVersion()));
        } catch (KeeperException.NoNodeException e) {
            // it has left
        }
    }
    slots.sort((a, b) -> (int) (a.count() - b.count()));
    return slots;
}

String choose(String pool) throws Exception {
    while (true) {
        List<Slot> slots = ranking(pool);
        if (slots.isEmpty()) throw new IllegalStateException("no instance in " + pool);
        Slot slot = slots.get(0);
        try {
            zk.setData(pool + "/" + slot.name(), Long.toString(slot.count() + 1).getBytes(StandardCharsets.UTF_8), slot.version());
            return slot.name();
        } catch (KeeperException.BadVersionException | KeeperException.NoNodeException e) {
            // refused, so nothing was counted
        }
    }
}

void addServer(String pool, String name) throws Exception {
    List<Slot> slots = ranking(pool);
    long start = slots.isEmpty() ? 0 : slots.get(0).count();
    zk.create(pool + "/" + name, Long.toString(start).getBytes(StandardCharsets.UTF_8),
            ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
}
