package quorumbook.labs.kafka.manyclients;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.DefaultHostResolver;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import quorumbook.labs.cluster.Endpoint;

/**
 * Many TCP connections to one broker, served by one thread. Thousands of KafkaProducers would need a thread and a buffer each, so this
 * class uses Kafka's NetworkClient directly, and registers the same broker under many node ids.
 */
final class Connections implements AutoCloseable {
    /** More at once would overflow the broker's accept queue, and each dropped attempt costs a second. */
    private static final int CONNECTING_AT_ONCE = 40;

    private static final int TIMEOUT_MILLIS = 10_000;

    private final Endpoint broker;
    private final Metrics metrics = new Metrics();
    private final NetworkClient client;
    private final List<Node> openNodes = new ArrayList<>();

    @SuppressWarnings("NullAway") // Kafka's admin client passes the same three nulls to createNetworkClient.
    Connections(Endpoint broker, String clientId) {
        this.broker = broker;
        // -1 selects the system's default buffer sizes. They should be small, because the kernel keeps two for each
        // connection.
        AdminClientConfig config = new AdminClientConfig(Map.of(
                "bootstrap.servers",
                broker.toString(),
                "send.buffer.bytes",
                -1,
                "receive.buffer.bytes",
                -1,
                "metadata.recovery.strategy",
                "none"));
        this.client = ClientUtils.createNetworkClient(
                config,
                List.of(broker.toString()),
                clientId,
                metrics,
                "lab",
                new LogContext(),
                new ApiVersions(),
                Time.SYSTEM,
                1,
                TIMEOUT_MILLIS,
                null,
                new ManualMetadataUpdater(),
                new DefaultHostResolver(),
                null,
                null);
    }

    /** Opens connections until there are {@code count}, or until one is refused. Returns the number of open connections. */
    int growTo(int count) throws InterruptedException {
        for (int next = openNodes.size(); openNodes.size() == next && next < count; ) {
            List<Node> pending = new ArrayList<>();
            for (int end = Math.min(count, next + CONNECTING_AT_ONCE); next < end; next++) {
                pending.add(new Node(next, broker.host(), broker.port()));
            }
            pending.forEach(node -> client.ready(node, now()));
            long deadline = now() + TIMEOUT_MILLIS;
            while (!pending.isEmpty() && now() < deadline) {
                poll();
                pending.stream().filter(node -> client.isReady(node, now())).forEach(openNodes::add);
                pending.removeIf(node -> client.isReady(node, now()) || client.connectionFailed(node));
            }
        }
        return openNodes.size();
    }

    /** Sends unless the connection is closed, busy or throttled, and returns whether it did. */
    boolean send(int connection, AbstractRequest.Builder<?> request, Consumer<ClientResponse> handler) {
        Node node = openNodes.get(connection);
        if (!client.isReady(node, now())) {
            return false;
        }
        client.send(
                client.newClientRequest(node.idString(), request, now(), true, TIMEOUT_MILLIS, handler::accept), now());
        return true;
    }

    /** Does the I/O, and runs the handlers of the responses that have arrived. */
    void poll() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        client.poll(5, now());
    }

    boolean hasRequestsInFlight() {
        return client.hasInFlightRequests();
    }

    private static long now() {
        return Time.SYSTEM.milliseconds();
    }

    @Override
    public void close() {
        client.close();
        metrics.close();
    }
}
