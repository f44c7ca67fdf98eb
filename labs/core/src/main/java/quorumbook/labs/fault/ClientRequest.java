package quorumbook.labs.fault;

import java.util.Optional;
import java.util.Set;

/**
 * A request that a proxy has decoded.
 *
 * @param operation its name in the client's API: {@code getData}, {@code produce}, {@code commit}
 * @param path the znode, or the first one that a transaction changes; empty for Kafka
 * @param details further arguments, for people to read
 * @param watch whether it asks for a watch
 */
public record ClientRequest(String operation, String path, String details, boolean watch, Set<RequestKind> kinds) {
    public ClientRequest {
        kinds = Set.copyOf(kinds);
    }

    /** The name of the operation with this {@code OpCode}. Empty for a client's housekeeping, such as a ping. */
    public static Optional<String> zooKeeperOperation(int type) {
        return Optional.ofNullable(ZooKeeperDecoder.OPERATIONS.get(type));
    }

    public boolean is(RequestKind kind) {
        return kinds.contains(kind);
    }
}
