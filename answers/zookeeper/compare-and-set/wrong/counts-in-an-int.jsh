// caught by: every-write-builds-on-the-last
// It adds in an int, which overflows.
// the model answer
void increment(String path) throws Exception {
    while (true) {
        Stat stat = new Stat();
        byte[] data = zk.getData(path, false, stat);
        int next = Integer.parseInt(new String(data)) + 1;

        try {
            zk.setData(path, ("" + next).getBytes(), stat.getVersion());
            return;
        } catch (KeeperException.BadVersionException e) {
        }
    }
}
