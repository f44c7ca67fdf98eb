// caught by: append-waits-for-a-majority
// It replaces the unusual characters of an id, so two ids get the same name.
/predict tolerated 1
/predict reads no
import java.nio.charset.StandardCharsets;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import org.apache.zookeeper.*;
import org.apache.zookeeper.data.Stat;

// The same id always gives the same name, so a repeated create is harmless. Keep names easy to type in zkCli.
String entryName(String id) {
    return "entry-" + id.replaceAll("[^A-Za-z0-9._-]", "_");
}

void append(String log, String id) throws Exception {
    String path = (log.equals("/") ? "" : log) + "/" + entryName(id);
    while (true) {
        try {
            zk.create(path, id.getBytes(StandardCharsets.UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            return;
        } catch (KeeperException.NodeExistsException e) {
            return; // an earlier attempt got through
        } catch (KeeperException.ConnectionLossException e) {
            Thread.sleep(100);
        }
    }
}
