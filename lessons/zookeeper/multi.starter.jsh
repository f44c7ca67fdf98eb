// Reads a znode as text, and fills in its Stat.
String read(String path, Stat stat) throws Exception {
    return new String(zk.getData(path, false, stat));
}

// The operation that adds one entry to the bank's journal.
Op journalEntry(String bank, String text) {
    return Op.create(bank + "/journal/entry-", text.getBytes(), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
}

boolean transfer(String bank, String from, String to, int amount) throws Exception {
    // TODO: read bank + "/status" and both balances, and decide.
    // TODO: one zk.multi that succeeds only if nothing of that has changed.
    // TODO: after a conflict, start again.
    throw new UnsupportedOperationException("transfer is not written yet");
}
