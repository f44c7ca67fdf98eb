// caught by: never-two-at-once
// After a lost reply, it looks for its znode only in the last member, which may be another instance.
/predict timeout-granted 1000
/predict gone-after 1200

void keepRegistered(String folder) throws Exception {
    while (true) {
        CountDownLatch expired = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper(connectString(), 10_000, event -> {
            if (event.getState() == Watcher.Event.KeeperState.Expired) {
                expired.countDown();
            }
        });
        try {
            enrol(client, folder);
            expired.await();
        } catch (KeeperException.SessionExpiredException e) {
            // start over with a new session
        } finally {
            client.close();
        }
    }
}

void enrol(ZooKeeper client, String folder) throws Exception {
    String prefix = folder.equals("/") ? "/" : folder + "/";
    boolean inDoubt = false;
    while (true) {
        try {
            if (inDoubt) {
                client.sync(folder);
                List<String> names = new ArrayList<>(client.getChildren(folder, false));
                // If the create was applied, it made the newest member.
                Optional<String> newest = names.stream()
                        .filter(name -> name.startsWith("member-"))
                        .max(Comparator.<String>naturalOrder());
                if (newest.isPresent()) {
                    Stat stat = client.exists(prefix + newest.get(), false);
                    if (stat != null && stat.getEphemeralOwner() == client.getSessionId()) {
                        return;
                    }
                }
            }
            client.create(prefix + "member-", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
            return;
        } catch (KeeperException.ConnectionLossException e) {
            inDoubt = true;
            Thread.sleep(100);
        }
    }
}
