// recording: tries-again-after-every-loss
// This code should add 1 to a counter. The server applies the write, but its reply is lost, so the code tries again and adds 2.

while (true) {
    try {
        // Read the counter, add 1, and write it back.
        int seen = Integer.parseInt(new String(zk.getData(path, false, stat)));
        zk.setData(path, Integer.toString(seen + 1).getBytes(), stat.getVersion());
        // The write has succeeded.
        return;
    } catch (KeeperException.BadVersionException | KeeperException.ConnectionLossException e) {
        // Something went wrong, so try again.
    }
}
