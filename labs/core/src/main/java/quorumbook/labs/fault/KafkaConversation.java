package quorumbook.labs.fault;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestHeader;
import quorumbook.labs.text.Texts;

/**
 * Decodes Kafka's requests (api key, version, correlation id, …) and replies (correlation id, …) on one connection. It rewrites replies
 * that contain broker addresses, so that the client keeps using the proxy. Both reader threads of the connection call it.
 */
final class KafkaConversation implements Conversation {
    private static final int SHORTEST_REQUEST = 12;
    private static final int SHORTEST_REPLY = 8;
    private static final int LENGTH = 4;

    private final FrameRules rules;
    private final BrokerNames names;
    /** The pending requests whose replies may contain broker addresses, by correlation id. */
    private final Map<Integer, RequestHeader> naming = new ConcurrentHashMap<>();

    private final Map<Integer, Runnable> beforeReply = new ConcurrentHashMap<>();
    private OptionalInt losing = OptionalInt.empty();

    KafkaConversation(FrameRules rules, BrokerNames names) {
        this.rules = rules;
        this.names = names;
    }

    @Override
    public synchronized Optional<byte[]> request(byte[] frame) throws IOException {
        if (frame.length < SHORTEST_REQUEST) {
            return Optional.of(frame);
        }
        ByteBuffer buffer = ByteBuffer.wrap(frame);
        int apiKey = buffer.getShort(4);
        int correlation = buffer.getInt(8);
        rules.asked(apiKey);
        if (rules.claims(apiKey, String::isEmpty)) {
            if (rules.losesRequest(Texts.of("request {0} never reached the broker", correlation))) {
                return Optional.empty();
            }
            losing = OptionalInt.of(correlation);
        }
        rules.meanwhile(apiKey, String::isEmpty).ifPresent(action -> beforeReply.put(correlation, action));
        if (ApiKeys.hasId(apiKey) && BrokerNames.areIn(ApiKeys.forId(apiKey))) {
            try {
                naming.put(correlation, RequestHeader.parse(buffer.position(LENGTH)));
            } catch (ApiException e) {
                throw new IOException("a request to a broker that our own client does not understand", e);
            }
        }
        return Optional.of(frame);
    }

    @Override
    public Optional<byte[]> reply(byte[] frame) throws IOException {
        if (frame.length < SHORTEST_REPLY) {
            return Optional.of(frame);
        }
        int correlation = ByteBuffer.wrap(frame).getInt(LENGTH);
        RequestHeader header = naming.remove(correlation);
        Optional.ofNullable(beforeReply.remove(correlation)).ifPresent(Runnable::run);
        if (isLost(correlation, frame)) {
            return Optional.empty();
        }
        if (header == null) {
            return Optional.of(frame);
        }
        // This runs outside the lock, so that requests are still forwarded while a reply is held.
        return Optional.of(names.rewritten(rules.lag().pass(header, frame), header));
    }

    private synchronized boolean isLost(int correlation, byte[] frame) {
        if (!losing.equals(OptionalInt.of(correlation))) {
            return false;
        }
        losing = OptionalInt.empty();
        return rules.loses(Texts.of("the broker answered request {0} with {1} bytes", correlation, frame.length));
    }
}
