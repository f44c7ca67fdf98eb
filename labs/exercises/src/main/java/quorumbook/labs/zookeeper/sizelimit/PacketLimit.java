package quorumbook.labs.zookeeper.sizelimit;

import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Znodes;

/**
 * Tests the learner's predictions about ZooKeeper's packet limit: writes the largest value that fits into a request, then one byte more.
 */
final class PacketLimit {
    /** The default of jute.maxbuffer. */
    static final int BYTES = 0xfffff;

    static final String CONNECTION_LOSS = "connection-loss";
    static final Note<Long> LARGEST_VALUE_BYTES = Note.number("largest value");
    static final Note<String> RESULT_BEYOND_LIMIT = Note.text("result of one byte more");

    /** The bytes for the request's id and type, for the lengths of path and value, and for the version. */
    private static final int SET_DATA_OVERHEAD = 5 * Integer.BYTES;

    private PacketLimit() {}

    static void measure(Trial trial, String path) throws Exception {
        Znodes.recreate(trial.bench(), path, "");
        // Use a separate client and not the bench's, because the client loses its connection in this experiment.
        ZooKeeper client = trial.closeAtEnd(new ZooKeeper(trial.cluster().connectString(), 10_000, event -> {}));
        int largest = BYTES - SET_DATA_OVERHEAD - path.length();
        client.setData(path, new byte[largest], -1);
        trial.note(LARGEST_VALUE_BYTES, (long) largest);
        // A value of that size cannot be read, so overwrite it.
        client.setData(path, new byte[0], -1);
        try {
            client.setData(path, new byte[largest + 1], -1);
            throw new ClusterException("This server's jute.maxbuffer is not the default that the lesson describes.");
        } catch (KeeperException.ConnectionLossException e) {
            trial.note(RESULT_BEYOND_LIMIT, CONNECTION_LOSS);
        }
    }
}
