// caught by: no-update-is-lost
// Returns false after three conflicts.
final int MAX_RETRIES = 3;
boolean transfer(String bank, String from, String to, int amount) throws Exception {
    for (int attempt = 0; attempt < MAX_RETRIES; attempt++) {
        Stat ss = new Stat(), fs = new Stat(), ts = new Stat();
        String status = new String(zk.getData(bank + "/status", false, ss));
        int a = Integer.parseInt(new String(zk.getData(bank + "/" + from, false, fs)));
        int b = Integer.parseInt(new String(zk.getData(bank + "/" + to, false, ts)));
        if (!status.equals("open") || a < amount) return false;
        try {
            zk.multi(List.of(Op.check(bank + "/status", ss.getVersion()),
                Op.setData(bank + "/" + from, ("" + (a - amount)).getBytes(), fs.getVersion()),
                Op.setData(bank + "/" + to, ("" + (b + amount)).getBytes(), ts.getVersion()),
                Op.create(bank + "/journal/t-", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL)));
            return true;
        } catch (KeeperException.BadVersionException e) {
            System.out.println("conflict, retrying");
        }
    }
    return false;
}
