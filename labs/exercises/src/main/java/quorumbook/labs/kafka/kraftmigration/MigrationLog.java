package quorumbook.labs.kafka.kraftmigration;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import quorumbook.labs.cluster.Cluster;

/**
 * Reads the state of the migration from the controller's metadata log. No request returns this state, and Kafka's client library lacks the
 * classes of the metadata records, so this class parses the first fields of two record types.
 */
final class MigrationLog {
    /** The first segment is the only one, because Kafka starts a new one only after a gigabyte or a week. */
    private static final String SEGMENT = "__cluster_metadata-0/00000000000000000000.log";

    private static final int REGISTER_BROKER_RECORD = 0;
    private static final int ZK_MIGRATION_STATE_RECORD = 21;
    private static final List<State> STATES_BY_CODE =
            List.of(State.NONE, State.MIGRATION, State.PRE_MIGRATION, State.POST_MIGRATION);

    /** The values of Kafka's {@code ZkMigrationState}, and {@code EMPTY} for an empty log. */
    enum State {
        EMPTY,
        NONE,
        PRE_MIGRATION,
        MIGRATION,
        POST_MIGRATION
    }

    private final Set<String> zooKeeperBrokers = new TreeSet<>();
    private State state = State.EMPTY;
    private boolean hasWrittenSinceElection;

    MigrationLog(Cluster cluster) {
        byte[] segment = cluster.dataFile(KRaftMigration.CONTROLLER, SEGMENT).orElse(new byte[0]);
        for (RecordBatch batch :
                MemoryRecords.readableRecords(ByteBuffer.wrap(segment)).batches()) {
            hasWrittenSinceElection = !batch.isControlBatch();
            if (hasWrittenSinceElection && state != State.POST_MIGRATION) {
                batch.forEach(entry -> replay(entry.value().slice()));
            }
        }
    }

    /** Applies one metadata record. It begins with three varints of one byte each: the frame version, the record type and its version. */
    private void replay(ByteBuffer value) {
        int type = value.get(1);
        value.position(3);
        if (type == ZK_MIGRATION_STATE_RECORD) {
            state = STATES_BY_CODE.get(value.get());
        } else if (type == REGISTER_BROKER_RECORD) {
            String broker = "kafka" + value.getInt();
            boolean isMigratingZkBroker = value.get() != 0;
            if (isMigratingZkBroker) {
                zooKeeperBrokers.add(broker);
            } else {
                zooKeeperBrokers.remove(broker);
            }
        }
    }

    State state() {
        return state;
    }

    /** The brokers that are registered in ZooKeeper mode, or were when the migration was finalized. */
    List<String> zooKeeperBrokers() {
        return List.copyOf(zooKeeperBrokers);
    }

    /** Whether the state may change by itself: the controller has not written since its election, or is about to copy the metadata. */
    boolean isChanging() {
        return !hasWrittenSinceElection
                || (state == State.PRE_MIGRATION && zooKeeperBrokers.size() == KRaftMigration.BROKERS.size());
    }
}
