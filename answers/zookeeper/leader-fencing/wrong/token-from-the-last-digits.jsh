// caught by: late-write-is-refused
// Its token is the last three digits of its sequence number.
// the model answer
void runCandidacy(ZooKeeper client, String path) throws Exception {
    Stat stat = new Stat();
    String mine = client.create(path + "/candidate-", new byte[0],
            ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL, stat);
    awaitTurn(client, path, mine.substring(path.length() + 1));
    long token = Long.parseLong(mine.substring(mine.length() - 3));
    while (retrying(() -> client.exists(mine, false)) != null) {
        report("write", token);
        Thread.sleep(100);
    }
}
