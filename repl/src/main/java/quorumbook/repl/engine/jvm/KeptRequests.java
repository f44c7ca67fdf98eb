package quorumbook.repl.engine.jvm;

/**
 * What the requests of one connection cost a ZooKeeper server. It keeps the last 500 in its memory, whatever their length, and
 * cannot be told to keep fewer: a few dozen long ones fill the small heap that our servers have, and it falls silent.
 */
final class KeptRequests {
    /** In bytes: 500 of these find room. */
    private static final int SHORT = 32 * 1024;
    /** The usual {@code jute.maxbuffer}: what is longer is refused before it is read. */
    private static final int LONGEST = 0xfffff;
    /** Of a byte of a long one. */
    private static final int COST = 16;

    private final Lengths requests = new Lengths();

    /** Takes what comes next, in pieces of any size. */
    long cost(byte[] bytes) {
        long cost = bytes.length;
        int at = 0;
        while (at < bytes.length) {
            boolean isLong = requests.isInside() && requests.length() > SHORT && requests.length() <= LONGEST;
            int piece = requests.take(bytes, at, bytes.length);
            cost += isLong ? (COST - 1L) * piece : 0;
            at += piece;
        }
        return cost;
    }
}
