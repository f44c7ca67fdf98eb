// Reads a znode as text, and fills in its Stat.
String read(String path, Stat stat) throws Exception {
    return new String(zk.getData(path, false, stat));
}

// The operation that adds one entry to the bank's journal.
Op journalEntry(String bank, String text) {
    return Op.create(bank + "/journal/entry-", text.getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
}

boolean transfer(String bank, String from, String to, int amount) throws Exception {
    Stat statusStat = new Stat();
    Stat fromStat = new Stat();
    Stat toStat = new Stat();
    if (!read(bank + "/status", statusStat).equals("open")) return false;
    long have = Long.parseLong(read(bank + "/" + from, fromStat));
    if (have < amount) return false;
    long other = Long.parseLong(read(bank + "/" + to, toStat));
    List<Op> ops = new ArrayList<>();
    ops.add(journalEntry(bank, from + " -> " + to + ": " + amount));
    ops.add(Op.check(bank + "/status", statusStat.getVersion()));
    if (from.equals(to)) {
        ops.add(Op.check(bank + "/" + from, fromStat.getVersion()));
    } else {
        ops.add(Op.setData(bank + "/" + from, ("" + (have - amount)).getBytes(), fromStat.getVersion()));
        ops.add(Op.setData(bank + "/" + to, ("" + (other + amount)).getBytes(), toStat.getVersion()));
    }
    try {
        zk.multi(ops);
        return true;
    } catch (KeeperException.BadVersionException e) {
        return transfer(bank, from, to, amount);
    }
}
