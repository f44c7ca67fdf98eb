// caught by: replaced-master-changes-nothing
// It reads the epoch after its election, so after a pause it can get its successor's epoch.
class Term {
    final String root;
    final java.util.concurrent.Semaphore wake = new java.util.concurrent.Semaphore(0);
    final Watcher watcher = e -> wake.release();
    final ZooKeeper client;
    int epoch;

    Term(String root) throws Exception {
        this.root = root;
        client = new ZooKeeper(connectString(), 10_000, watcher);
    }

    void elect() throws Exception {
        while (true) {
            try {
                client.multi(List.of(
                    Op.create(root + "/election/master", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL),
                    Op.setData(root + "/epoch", new byte[0], -1)));
                epoch = client.exists(root + "/epoch", false).getVersion();
                return;
            } catch (KeeperException.NodeExistsException e) {
                if (client.exists(root + "/election/master", watcher) != null) wake.acquire();
            }
        }
    }

    void write(Op op) throws Exception {
        client.multi(List.of(Op.check(root + "/epoch", epoch), op));
    }

    void round() throws Exception {
        List<String> folders = client.getChildren(root + "/assign", false);
        List<String> workers = client.getChildren(root + "/workers", watcher);
        for (String folder : folders) {
            if (workers.contains(folder)) continue;
            String path = root + "/assign/" + folder;
            for (String task : client.getChildren(path, false)) write(Op.delete(path + "/" + task, -1));
            write(Op.delete(path, -1));
        }
        Set<String> running = new HashSet<>();
        for (String worker : workers) running.addAll(client.getChildren(root + "/assign/" + worker, false));
        List<String> tasks = client.getChildren(root + "/tasks", watcher);
        if (workers.isEmpty()) return;
        for (String task : tasks) {
            if (running.contains(task)) continue;
            byte[] command = client.getData(root + "/tasks/" + task, false, null);
            String worker = workers.get(Math.floorMod(task.hashCode(), workers.size()));
            write(Op.create(root + "/assign/" + worker + "/" + task, command, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        }
    }

    void serve() throws Exception {
        elect();
        while (true) {
            round();
            wake.acquire();
            wake.drainPermits();
        }
    }
}

void runMaster(String root) throws Exception {
    while (true) {
        Term term = new Term(root);
        try {
            term.serve();
        } catch (KeeperException e) {
            System.out.println("term ended: " + e.getMessage());
        } finally {
            term.client.close();
        }
    }
}
