package quorumbook.labs.zookeeper.epochbeatszxid;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.ServerSettings;
import quorumbook.labs.cluster.Trouble;
import quorumbook.labs.kit.Ensembles;
import quorumbook.labs.observe.CurrentEpochs;
import quorumbook.labs.observe.Stored;
import quorumbook.labs.observe.Zxid;

/**
 * Brings three stopped servers to the state that the lesson shows: zk3 has the highest zxid, and zk1 and zk2 have a later epoch. This is
 * automated, because a learner could not send a write in the short time before a leader notices that its followers are gone.
 */
record Staging(Cluster cluster, String znodePath) {
    static final NodeId FIRST = NodeId.zk(1);
    static final NodeId SECOND = NodeId.zk(2);
    static final NodeId THIRD = NodeId.zk(3);

    /** Long timeouts: zk3 must not drop its paused followers, and a session expiry in epoch 2 would add an unwanted transaction. */
    static final ServerSettings SETTINGS =
            ServerSettings.DEFAULT.with("syncLimit", 20).with("maxSessionTimeout", 120_000);

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Zxid ACKNOWLEDGED = Zxid.of(0x100000002L);
    private static final Zxid PROPOSED = Zxid.of(0x100000003L);

    void run() throws Exception {
        Ensembles.start(cluster, THIRD, FIRST, THIRD);
        Ensembles.start(cluster, THIRD, SECOND);
        writeToTheLeaderAlone();
        Ensembles.start(cluster, SECOND, FIRST, SECOND);
        cluster.stop(List.of(FIRST, SECOND));
        confirm(CurrentEpochs.on(cluster).equals(Map.of(FIRST, "2", SECOND, "2", THIRD, "1")));
        awaitOnDisk(ACKNOWLEDGED, FIRST, SECOND);
    }

    private void writeToTheLeaderAlone() throws Exception {
        ZooKeeper client = new ZooKeeper(cluster.client(THIRD).toString(), 120_000, event -> {});
        try {
            confirm(Eventually.holds(TIMEOUT, () -> client.getState().isConnected()));
            client.create(znodePath, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            awaitOnDisk(ACKNOWLEDGED, FIRST, SECOND);
            Stream.of(FIRST, SECOND).forEach(cluster::pause);
            client.create(
                    znodePath + "/last",
                    new byte[0],
                    ZooDefs.Ids.OPEN_ACL_UNSAFE,
                    CreateMode.PERSISTENT,
                    (code, path, context, name) -> {},
                    null);
            awaitOnDisk(PROPOSED, THIRD);
            // The proposal is in the followers' socket buffers, and is lost with their processes.
            Stream.of(THIRD, FIRST, SECOND).forEach(cluster::kill);
        } finally {
            client.close(100);
        }
    }

    private void awaitOnDisk(Zxid last, NodeId... servers) throws InterruptedException {
        for (NodeId server : servers) {
            confirm(Eventually.holds(
                    TIMEOUT, () -> Stored.on(cluster, server).lastZxid().equals(Optional.of(last))));
        }
    }

    private static void confirm(boolean asPlanned) {
        if (!asPlanned) {
            throw new Trouble("The servers did not reach the state in which the exercise begins. /reset tries again.");
        }
    }
}
