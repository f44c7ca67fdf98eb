// passes: extended
// The paths of the scheduler's znodes.
record Layout(String root) {
    String tasks() { return root + "/tasks"; }
    String task(String task) { return tasks() + "/" + task; }
    String workers() { return root + "/workers"; }
    String assign() { return root + "/assign"; }
    String folder(String worker) { return assign() + "/" + worker; }
    String assignment(String worker, String task) { return folder(worker) + "/" + task; }
    String election() { return root + "/election"; }
    String epoch() { return root + "/epoch"; }
}

class Master implements Watcher {
    private final ZooKeeper client;
    private final Layout layout;
    private final Set<String> assigned = new HashSet<>();
    private List<String> workers = List.of();
    private int turn;
    private boolean active;
    private int epoch;
    private boolean ended;
    private final Runnable restart;

    Master(ZooKeeper client, Layout layout, Runnable restart) {
        this.client = client;
        this.layout = layout;
        this.restart = restart;
    }

    @Override
    public void process(WatchedEvent event) {
        react();
    }

    synchronized void react() {
        try {
            if (ended || !isElected()) {
                return;
            }
            List<String> dead = new ArrayList<>(client.getChildren(layout.assign(), false));
            workers = client.getChildren(layout.workers(), this);
            if (workers.isEmpty()) {
                return;
            }
            dead.removeAll(workers);
            for (String worker : dead) {
                moveTasksOf(worker);
            }
            for (String task : client.getChildren(layout.tasks(), this)) {
                if (assigned.add(task)) {
                    write(List.of(assignment(task)));
                }
            }
        } catch (KeeperException e) {
            ended = true;
            restart.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Op assignment(String task) throws KeeperException, InterruptedException {
        String worker = workers.get(Math.floorMod(turn++, workers.size()));
        byte[] command = client.getData(layout.task(task), false, null);
        return Op.create(layout.assignment(worker, task), command, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    // A dead worker finishes nothing, so its folder has exactly its unfinished tasks.
    private void moveTasksOf(String worker) throws KeeperException, InterruptedException {
        // One transaction for all tasks could exceed the size limit of a request.
        for (String task : client.getChildren(layout.folder(worker), false)) {
            write(List.of(assignment(task), Op.delete(layout.assignment(worker, task), -1)));
        }
        write(List.of(Op.delete(layout.folder(worker), -1)));
    }

    private boolean isElected() throws KeeperException, InterruptedException {
        String znode = layout.election() + "/master";
        while (!active && client.exists(znode, this) == null) {
            try {
                // One transaction, so that a master that pauses here cannot raise the epoch after its successor.
                List<OpResult> results = client.multi(List.of(
                        Op.create(znode, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL),
                        Op.setData(layout.epoch(), new byte[0], -1)));
                epoch = ((OpResult.SetDataResult) results.get(1)).getStat().getVersion();
            } catch (KeeperException.NodeExistsException e) {
                continue;
            }
            active = true;
            for (String worker : client.getChildren(layout.assign(), false)) {
                assigned.addAll(client.getChildren(layout.folder(worker), false));
            }
        }
        return active;
    }

    private void write(List<Op> changes) throws KeeperException, InterruptedException {
        List<Op> fenced = new ArrayList<>(changes);
        fenced.add(0, Op.check(layout.epoch(), epoch));
        client.multi(fenced);
    }
}

void runMaster(String root) throws Exception {
    while (true) {
        try (ZooKeeper client = new ZooKeeper(connectString(), 10_000, event -> {})) {
            CountDownLatch ended = new CountDownLatch(1);
            new Master(client, new Layout(root), ended::countDown).react();
            ended.await();
        }
    }
}
