package quorumbook.labs.observe;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.StatPersisted;
import org.apache.zookeeper.server.persistence.FileHeader;

/** Reads the znodes of an uncompressed ZooKeeper snapshot, as {@code FileSnap} and {@code DataTree.serialize} write it. */
final class SnapshotFile {
    private static final int MAGIC = 0x5a4b534e; // ZKSN
    private static final String END = "/";

    private SnapshotFile() {}

    /** Empty if the file is no snapshot, or is still being written. */
    static Optional<SortedMap<String, StoredTree.Entry>> znodes(byte[] file) {
        BinaryInputArchive in = BinaryInputArchive.getArchive(new ByteArrayInputStream(file));
        try {
            FileHeader header = new FileHeader();
            header.deserialize(in, "header");
            if (header.getMagic() != MAGIC) {
                return Optional.empty();
            }
            skipSessionsAndAcls(in);
            SortedMap<String, StoredTree.Entry> znodes = new TreeMap<>();
            for (String path = in.readString("path"); !END.equals(path); path = in.readString("path")) {
                byte[] data = in.readBuffer("data");
                in.readLong("acl");
                StatPersisted stat = new StatPersisted();
                stat.deserialize(in, "stat");
                znodes.put(path.isEmpty() ? "/" : path, StoredTree.Entry.of(data, stat.getVersion(), session(stat)));
            }
            return Optional.of(znodes);
        } catch (IOException incomplete) {
            return Optional.empty();
        }
    }

    private static void skipSessionsAndAcls(BinaryInputArchive in) throws IOException {
        for (int sessions = in.readInt("count"); sessions > 0; sessions--) {
            in.readLong("id");
            in.readInt("timeout");
        }
        for (int lists = in.readInt("map"); lists > 0; lists--) {
            in.readLong("id");
            for (int acls = in.readInt("acls"); acls > 0; acls--) {
                new ACL().deserialize(in, "acl");
            }
        }
    }

    /** Container and TTL znodes are marked by negative values in the owner's field. */
    private static long session(StatPersisted stat) {
        return Math.max(0, stat.getEphemeralOwner());
    }
}
