package quorumbook.labs.fault;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import quorumbook.labs.fault.Interceptor.Reply;

/** Shows the requests of a Kafka connection that change something to an {@link Interceptor}: those that {@link KafkaDecoder} describes. */
final class InterceptedKafka implements Conversation {
    private static final int LENGTH = 4;
    private static final int SHORTEST_REQUEST = 12;

    private final Conversation relay;
    private final Interception interception;
    private volatile Optional<ClientRequest> lastCommit = Optional.empty();

    InterceptedKafka(Conversation relay, Interceptor interceptor) {
        this.relay = relay;
        this.interception = new Interception(interceptor);
    }

    @Override
    public Optional<byte[]> request(byte[] frame) throws IOException {
        ByteBuffer buffer = ByteBuffer.wrap(frame);
        Set<RequestKind> kinds =
                frame.length < SHORTEST_REQUEST ? Set.of() : RequestKind.ofKafka(buffer.getShort(LENGTH));
        if (kinds.isEmpty()) {
            return relay.request(frame);
        }
        RequestHeader header = RequestHeader.parse(buffer.position(LENGTH));
        Optional<ClientRequest> described = KafkaDecoder.describe(
                AbstractRequest.parseRequest(header.apiKey(), header.apiVersion(), new ByteBufferAccessor(buffer))
                        .request,
                kinds);
        if (described.isEmpty()) {
            return relay.request(frame);
        }
        ClientRequest request = described.get();
        if (request.is(RequestKind.OFFSET_COMMIT)) {
            // A consumer may commit the same offsets after every poll. How often depends on the machine's speed.
            if (lastCommit.equals(Optional.of(request))) {
                return relay.request(frame);
            }
            lastCommit = Optional.of(request);
        }
        return interception.requestPasses(header.correlationId(), request, reply -> describe(header, reply))
                ? relay.request(frame)
                : Optional.empty();
    }

    @Override
    public Optional<byte[]> reply(byte[] frame) throws IOException {
        Optional<byte[]> relayed = relay.reply(frame);
        return interception.replyPasses(ByteBuffer.wrap(frame).getInt(LENGTH), frame) ? relayed : Optional.empty();
    }

    private Reply describe(RequestHeader header, byte[] frame) {
        Optional<Errors> error =
                AbstractResponse.parseResponse(ByteBuffer.wrap(frame).position(LENGTH), header)
                        .errorCounts()
                        .keySet()
                        .stream()
                        .filter(each -> each != Errors.NONE)
                        .findFirst();
        if (error.isEmpty()) {
            return Reply.OK;
        }
        lastCommit = Optional.empty();
        return new Reply(false, error.get().name());
    }
}
