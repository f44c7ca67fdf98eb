package quorumbook.labs.fault;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import quorumbook.labs.text.Texts;

/**
 * Decodes ZooKeeper's client protocol on one connection: a connect request and its reply without headers, and then requests (xid, type, …)
 * and replies (xid, zxid, error, …). Both reader threads of the connection call it.
 */
final class ZooKeeperConversation implements Conversation {
    private static final int SHORTEST_REQUEST = 12;
    private static final int SHORTEST_REPLY = 20;
    /** The requests that the client library sends by itself: ping, auth, setWatches, setWatches2, closeSession (ZooDefs.OpCode). */
    private static final Set<Integer> OF_ITSELF = Set.of(11, 100, 101, 105, -11);

    private static final int NOTIFICATION = -1;
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    // Byte offsets in the connect request and its reply, counting the length prefix (org.apache.zookeeper.proto).
    private static final int ASKED_SESSION = 20;
    private static final int GRANTED_TIMEOUT = 8;
    private static final int GRANTED_SESSION = 12;
    private static final int PASSWORD = 20;

    private final FrameRules rules;
    private boolean requested;
    private boolean replied;
    private long asked;
    private volatile long granted;
    private OptionalInt wanted = OptionalInt.empty();
    private int wantedType;
    /** The action to run once a request has been answered or dropped, by the request's xid. */
    private final Map<Integer, Runnable> meanwhile = new HashMap<>();

    ZooKeeperConversation(FrameRules rules) {
        this.rules = rules;
    }

    @Override
    public synchronized Optional<byte[]> request(byte[] frame) throws IOException {
        rules.saw(frame);
        awaitHeldReply();
        boolean first = !requested;
        requested = true;
        if (first && frame.length >= ASKED_SESSION + Long.BYTES) {
            asked = ByteBuffer.wrap(frame).getLong(ASKED_SESSION);
            if (rules.keepsOff(asked)) {
                return Optional.empty();
            }
            if (rules.isAbandoned(asked)) {
                // Change the session id. The server answers Expired for an id that it does not know, and leaves the
                // real session alone.
                return Optional.of(ByteBuffer.wrap(frame.clone())
                        .putLong(ASKED_SESSION, ~asked)
                        .array());
            }
        }
        if (first || frame.length < SHORTEST_REQUEST) {
            return Optional.of(frame);
        }
        ByteBuffer buffer = ByteBuffer.wrap(frame);
        int code = buffer.getInt(8);
        if (ZooKeeperDecoder.closesSession(frame)) {
            rules.ended(granted);
        }
        if (!OF_ITSELF.contains(code)) {
            rules.asked(code);
        }
        Predicate<String> isAbout = below -> RequestedPaths.of(frame).anyMatch(path -> path.startsWith(below));
        rules.meanwhile(code, isAbout).ifPresent(act -> meanwhile.put(buffer.getInt(4), act));
        if (rules.claims(code, isAbout)) {
            if (rules.losesRequest(Texts.of("request {0} never reached the server", buffer.getInt(4)))) {
                doMeanwhile(buffer.getInt(4));
                return Optional.empty();
            }
            wanted = OptionalInt.of(buffer.getInt(4));
            wantedType = code;
        }
        return Optional.of(frame);
    }

    @Override
    public synchronized Optional<byte[]> reply(byte[] frame) {
        rules.saw(frame);
        boolean first = !replied;
        replied = true;
        ByteBuffer buffer = ByteBuffer.wrap(frame);
        if (first && frame.length >= PASSWORD + Integer.BYTES) {
            Handshake handshake = handshake(buffer);
            granted = handshake.granted();
            rules.shaken(handshake);
        }
        if (!first && frame.length >= SHORTEST_REPLY && buffer.getInt(4) == NOTIFICATION) {
            rules.told();
        }
        if (!first && frame.length >= SHORTEST_REPLY) {
            doMeanwhile(buffer.getInt(4));
        }
        if (first || frame.length < SHORTEST_REPLY || wanted.isEmpty() || buffer.getInt(4) != wanted.getAsInt()) {
            return Optional.of(frame);
        }
        wanted = OptionalInt.empty();
        notifyAll();
        if (ZooKeeperDecoder.isRefusal(wantedType, frame)) {
            rules.refused();
            return Optional.of(frame);
        }
        boolean lost = rules.loses(Texts.of(
                "the server answered request {0} with zxid 0x{1} and error {2}",
                buffer.getInt(4), Long.toHexString(buffer.getLong(8)), buffer.getInt(16)));
        return lost ? Optional.empty() : Optional.of(frame);
    }

    @Override
    public long session() {
        return granted;
    }

    /** An asynchronous client sends its next request at once. That request must not reach the server before the targeted reply is held. */
    private void awaitHeldReply() throws IOException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        try {
            while (wanted.isPresent() && rules.holdsWanted() && System.nanoTime() < end) {
                wait(Math.max(1, (end - System.nanoTime()) / 1_000_000));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted behind a request that the server has not answered", e);
        }
    }

    private void doMeanwhile(int xid) {
        Optional.ofNullable(meanwhile.remove(xid)).ifPresent(Runnable::run);
    }

    synchronized Handshake handshake(ByteBuffer reply) {
        byte[] password =
                new byte[Math.max(0, Math.min(reply.getInt(PASSWORD), reply.limit() - PASSWORD - Integer.BYTES))];
        reply.position(PASSWORD + Integer.BYTES).get(password);
        return new Handshake(
                asked, reply.getLong(GRANTED_SESSION), Duration.ofMillis(reply.getInt(GRANTED_TIMEOUT)), password);
    }
}
