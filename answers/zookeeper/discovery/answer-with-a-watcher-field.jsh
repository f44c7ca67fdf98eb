// Reads only children that it does not know yet; retries on a scheduler; round robin.
import java.util.concurrent.atomic.*;
volatile Map<String, String> known = Map.of();
AtomicInteger turn = new AtomicInteger();
ScheduledExecutorService exec = Executors.newSingleThreadScheduledExecutor();
CountDownLatch loaded = new CountDownLatch(1);
String base;
Watcher onChange = e -> { if (e.getType() != Watcher.Event.EventType.None) exec.execute(() -> refresh()); };
void refresh() {
    try {
        Map<String, String> next = new TreeMap<>();
        for (String c : zk.getChildren(base, onChange)) {
            try { next.put(c, known.containsKey(c) ? known.get(c) : new String(zk.getData(base + "/" + c, false, null))); }
            catch (KeeperException.NoNodeException e) { }
        }
        known = next;
        loaded.countDown();
    } catch (KeeperException | InterruptedException e) {
        exec.schedule(() -> refresh(), 1, TimeUnit.SECONDS);
    }
}
void discover(String path) throws Exception { base = path; exec.execute(() -> refresh()); loaded.await(); }
String pick() {
    List<String> all = new ArrayList<>(known.values());
    return all.get(Math.floorMod(turn.getAndIncrement(), all.size()));
}
