package quorumbook.labs.zookeeper.sizelimit;

import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.kit.Trial;

/** Frees the memory in which a ZooKeeper server still caches the deleted chunks of the learner's large documents. */
final class ServerMemory {
    /** A server keeps its last 500 writes and its last 400 replies to getData in memory, whatever their size. */
    private static final int SERVER_CACHE_ENTRIES = 500;

    private ServerMemory() {}

    /** Pushes the chunks out of the server's caches with small writes and reads. */
    static void free(Trial trial) throws InterruptedException {
        ZooKeeper client = trial.bench().zooKeeper();
        try {
            String path = trial.freshZnode("doc");
            for (int number = 0; number < SERVER_CACHE_ENTRIES; number++) {
                String child = path + "/" + number;
                client.create(
                        child,
                        new byte[0],
                        ZooDefs.Ids.OPEN_ACL_UNSAFE,
                        CreateMode.PERSISTENT,
                        (code, requestedPath, context, name) -> {},
                        null);
                client.getData(child, false, (code, requestedPath, context, data, stat) -> {}, null);
            }
            ZKUtil.deleteRecursive(client, path, SERVER_CACHE_ENTRIES);
        } catch (KeeperException e) {
            // The verdict does not depend on this, and /reset removes what is left.
        }
    }
}
