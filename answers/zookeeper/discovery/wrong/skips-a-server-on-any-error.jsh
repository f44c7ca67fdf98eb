// caught by: list-survives-an-outage
// Takes every KeeperException for a server that has gone, so a lost getData drops a running server.
import java.util.concurrent.atomic.*;
AtomicReference<List<String>> online = new AtomicReference<>(List.of());
AtomicInteger turn = new AtomicInteger();
void discover(String path) throws Exception {
    synchronized (online) {
        while (true) {
            try {
                List<String> next = new ArrayList<>();
                for (String c : zk.getChildren(path, e -> {
                    if (e.getType() == Watcher.Event.EventType.NodeChildrenChanged) try { discover(path); } catch (Exception x) { x.printStackTrace(); }
                })) {
                    try { next.add(new String(zk.getData(path + "/" + c, false, null))); }
                    catch (KeeperException e) { /* it went offline */ }
                }
                online.set(next);
                return;
            } catch (KeeperException.ConnectionLossException e) { Thread.sleep(200); }
        }
    }
}
String pick() { List<String> l = online.get(); return l.get(turn.getAndIncrement() % l.size()); }
