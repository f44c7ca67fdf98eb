package quorumbook.labs.fault;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a client may ask a server, as far as a reply to it is worth losing or holding back. */
public enum RequestKind {
    /** All four that create a znode, and a transaction, which may do so too (org.apache.zookeeper.ZooDefs.OpCode). */
    CREATE(1, 14, 15, 19, 21),
    DELETE(2),
    /** Alone, or several in one request. */
    GET_DATA(4, 22),
    SET_DATA(5),
    /** With what the server knows of the znode itself, or without. */
    GET_CHILDREN(8, 12),
    MULTI(14),
    /** Any request that reads a znode: exists, get data, get children. */
    READ(3, 4, 8, 12, 22),
    /** Any request that changes a znode. */
    WRITE(1, 2, 5, 14, 15, 19, 21),
    /** Kafka's, by their api keys (org.apache.kafka.common.protocol.ApiKeys). */
    PRODUCE(0),
    OFFSET_COMMIT(8),
    END_TRANSACTION(26),
    TRANSACTION_OFFSET_COMMIT(28),
    /** A share consumer sends its acknowledgements with a fetch, or alone. Outside a search, this is any share fetch. */
    SHARE_ACKNOWLEDGE(78, 79),
    DELETE_RECORDS(21),
    /** Only the classic group protocol has it. It is no request of a search. */
    JOIN_GROUP(11),
    /** It follows {@link #JOIN_GROUP}, and its reply ends the rebalance for that member. It is no request of a search either. */
    SYNC_GROUP(14);

    private final Set<Integer> codes;

    RequestKind(Integer... codes) {
        this.codes = Set.of(codes);
    }

    boolean hasCode(int code) {
        return codes.contains(code);
    }

    /** Whether it is asked of ZooKeeper; else of Kafka. */
    boolean isZooKeepers() {
        return ordinal() < PRODUCE.ordinal();
    }

    String words() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    static Set<RequestKind> ofZooKeeper(int type) {
        return Stream.of(values())
                .filter(kind -> kind.isZooKeepers() && kind.hasCode(type))
                .collect(Collectors.toSet());
    }

    static Set<RequestKind> ofKafka(int apiKey) {
        return Stream.of(values())
                .filter(kind -> !kind.isZooKeepers() && kind.hasCode(apiKey))
                .collect(Collectors.toSet());
    }
}
