// caught by: list-survives-an-outage
// A failed refresh yields an empty list, which replaces the cache until a retry succeeds.
// After https://github.com/appform-io/ranger/pull/25
import java.util.concurrent.atomic.*;

class Directory implements Watcher {
    final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    final AtomicBoolean planned = new AtomicBoolean();
    final AtomicInteger turn = new AtomicInteger();
    final String path;
    volatile List<String> addresses = List.of();

    Directory(String path) { this.path = path; }

    public void process(WatchedEvent event) {
        if (event.getType() != Watcher.Event.EventType.None && planned.compareAndSet(false, true)) {
            timer.schedule(this::refresh, 300, TimeUnit.MILLISECONDS);
        }
    }

    Void refresh() throws Exception {
        planned.set(false);
        while (true) {
            try {
                List<Op> reads = zk.getChildren(path, this).stream().map(name -> Op.getData(path + "/" + name)).toList();
                List<String> found = new ArrayList<>();
                for (OpResult result : zk.multi(reads)) {
                    if (result instanceof OpResult.GetDataResult read) found.add(new String(read.getData()));
                }
                if (found.size() < reads.size()) continue;
                addresses = found;
                return null;
            } catch (KeeperException.ConnectionLossException | KeeperException.NoNodeException e) {
                addresses = List.of();
                Thread.sleep(200);
            }
        }
    }
}

Directory directory;

void discover(String path) throws Exception {
    directory = new Directory(path);
    directory.timer.submit(directory::refresh).get();
}

String pick() {
    List<String> now = directory.addresses;
    return now.get(Math.floorMod(directory.turn.getAndIncrement(), now.size()));
}
