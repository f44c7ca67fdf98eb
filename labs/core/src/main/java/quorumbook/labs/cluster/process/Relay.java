package quorumbook.labs.cluster.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import quorumbook.labs.io.DaemonThreads;

/**
 * The TCP proxy for all links of one cluster, running on one thread. Each of its loopback ports forwards over a {@link Link} to a port of a
 * server.
 *
 * <p>While a link is held, bytes in transit wait in the proxy, and new connections are accepted but not forwarded, as on a network that
 * drops all packets. When the link is healed, the older connections continue, and those that were opened meanwhile are closed.
 */
final class Relay implements AutoCloseable {
    private static final long PATIENCE_MILLIS = 2_000;

    /** The destination of one proxy port: the link that it belongs to, and the server's port. */
    record Door(Link link, int target, Opening opening) {}

    private final Selector selector;
    private final Thread thread;
    private final Queue<Runnable> errands = new ConcurrentLinkedQueue<>();
    /** Accessed only by the proxy's thread. */
    private final Set<RelayedConnection> connections = new HashSet<>();

    private Relay(Selector selector) {
        this.selector = selector;
        this.thread = DaemonThreads.unstarted("quorumbook-relay", this::run);
    }

    static Relay create() throws IOException {
        return new Relay(Selector.open());
    }

    /** Starts the thread that accepts and forwards connections. */
    void start() {
        thread.start();
    }

    /** Binds a new proxy port. It forwards nothing until {@link #open} gives it a destination. */
    ServerSocketChannel build() throws IOException {
        ServerSocketChannel door = ServerSocketChannel.open();
        door.bind(new InetSocketAddress(Ports.HOST, 0));
        door.configureBlocking(false);
        return door;
    }

    void open(ServerSocketChannel door, Door leading) {
        onThread(() -> register(door, leading));
    }

    static int port(ServerSocketChannel door) {
        return door.socket().getLocalPort();
    }

    /** Makes the link forward again, and resumes its connections. */
    void heal(Link link) {
        link.pass();
        onThread(() -> List.copyOf(connections).stream()
                .filter(connection -> connection.link() == link)
                .forEach(RelayedConnection::resume));
    }

    private void register(ServerSocketChannel channel, Door door) {
        try {
            channel.register(selector, SelectionKey.OP_ACCEPT, door);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void onThread(Runnable errand) {
        errands.add(errand);
        selector.wakeup();
    }

    private void run() {
        try {
            while (selector.isOpen()) {
                selector.select(this::handle, millisToNextStep());
                // Skip the tasks that are queued after the selector was closed, such as a second close().
                while (selector.isOpen() && !errands.isEmpty()) {
                    errands.remove().run();
                }
                if (!selector.isOpen()) {
                    return;
                }
                connections.forEach(RelayedConnection::goOn);
                connections.removeIf(RelayedConnection::isOver);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The timeout for {@code select}, where 0 means no timeout. */
    private long millisToNextStep() {
        return connections.stream()
                .flatMapToLong(connection -> connection.nanosToNextStep().stream())
                .map(nanos -> Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos)))
                .min()
                .orElse(0);
    }

    private void handle(SelectionKey key) {
        if (!key.isValid()) {
            return;
        }
        if (key.attachment() instanceof Door door) {
            accept((ServerSocketChannel) key.channel(), door);
        } else if (key.attachment() instanceof RelayedConnection connection) {
            connection.ready(key);
        }
    }

    private void accept(ServerSocketChannel channel, Door door) {
        try {
            SocketChannel caller = channel.accept();
            if (caller != null) {
                connections.add(RelayedConnection.begin(selector, door, caller));
            }
        } catch (IOException e) {
            // The client has already closed the connection, and will connect again.
        }
    }

    private void shut() {
        try {
            for (SelectionKey key : Set.copyOf(selector.keys())) {
                key.channel().close();
            }
            selector.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        onThread(this::shut);
        try {
            thread.join(PATIENCE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
