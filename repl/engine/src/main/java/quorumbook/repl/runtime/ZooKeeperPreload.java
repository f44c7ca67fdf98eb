package quorumbook.repl.runtime;

import java.lang.invoke.MethodHandles;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.Progress;
import quorumbook.labs.cluster.Software;
import quorumbook.labs.io.DaemonThreads;
import quorumbook.labs.machine.OwnNameLookup;

/** Where {@link OwnNameLookup} is slow, this JVM loads ZooKeeper's client early, so that no time limit of a check includes the wait. */
final class ZooKeeperPreload {
    private static final Thread LOADING = DaemonThreads.unstarted("quorumbook-preload", ZooKeeperPreload::load);

    private ZooKeeperPreload() {}

    static synchronized void begin() {
        if (LOADING.getState() == Thread.State.NEW) {
            LOADING.start();
        }
    }

    static void awaitFor(ClusterSpec shape, Progress progress) throws InterruptedException {
        if (LOADING.isAlive() && shape.software().contains(Software.ZOOKEEPER)) {
            progress.phase("looking up this machine's name; see quorumbook doctor");
            LOADING.join();
        }
    }

    private static void load() {
        try {
            if (OwnNameLookup.isSlow()) {
                MethodHandles.lookup().ensureInitialized(ZooKeeper.class);
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
