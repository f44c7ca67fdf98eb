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

    Master(ZooKeeper client, Layout layout) {
        this.client = client;
        this.layout = layout;
    }

    @Override
    public void process(WatchedEvent event) {
        react();
    }

    synchronized void react() {
        try {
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
                    client.multi(List.of(assignment(task)));
                }
            }
        } catch (KeeperException e) {
            e.printStackTrace();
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
            client.multi(List.of(assignment(task), Op.delete(layout.assignment(worker, task), -1)));
        }
        client.multi(List.of(Op.delete(layout.folder(worker), -1)));
    }
}

void runMaster(String root) {
    new Master(zk, new Layout(root)).react();
}
