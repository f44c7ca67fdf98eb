package quorumbook.labs.cluster.process;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** One connection through the proxy: two sockets, and a buffer for each direction. Accessed only by the proxy's thread. */
final class RelayedConnection {
    /**
     * How long the proxy retries a target that refuses the connection. Without a proxy, a server whose peer has not yet opened its port
     * would be refused, and would retry. But the proxy has already accepted the connection, and closing it would make the server consider
     * its peer lost.
     */
    private static final Duration CALLING = Duration.ofMillis(500);
    /** A loopback port refuses at once, so retrying without a pause would be a busy loop. */
    private static final Duration BETWEEN_CALLS = Duration.ofMillis(10);

    private final Selector selector;
    private final Link link;
    private final int target;
    private final long end = System.nanoTime() + CALLING.toNanos();
    private final boolean bornWhileHeld;
    private final SocketChannel caller;
    private SocketChannel called;
    private final Flow forth = new Flow();
    private final Flow back = new Flow();
    private final Opening opening;
    private long refusedAt;
    private boolean opened;
    private boolean over;

    private RelayedConnection(Selector selector, Relay.Door door, SocketChannel caller, SocketChannel called) {
        this.selector = selector;
        this.link = door.link();
        this.target = door.target();
        this.opening = door.opening();
        this.bornWhileHeld = link.isHeld();
        this.caller = caller;
        this.called = called;
    }

    static RelayedConnection begin(Selector selector, Relay.Door door, SocketChannel caller) throws IOException {
        RelayedConnection connection = new RelayedConnection(selector, door, caller, SocketChannel.open());
        caller.configureBlocking(false);
        caller.setOption(StandardSocketOptions.TCP_NODELAY, true);
        caller.register(selector, 0, connection);
        if (!connection.bornWhileHeld) {
            connection.call();
        }
        connection.listen();
        return connection;
    }

    Link link() {
        return link;
    }

    /** Whether both sockets are closed. */
    boolean isOver() {
        return over;
    }

    /** The time until the next timed step, which is a reconnect or a delayed write. Empty if there is none. */
    OptionalLong nanosToNextStep() {
        return LongStream.concat(
                        nanosToNextCall().stream(),
                        Stream.of(forth, back).flatMapToLong(flow -> flow.nanosToDue().stream()))
                .min();
    }

    /** The time until the next attempt to connect to a target that has refused. Empty if no attempt is due. */
    private OptionalLong nanosToNextCall() {
        if (over || bornWhileHeld || called.isOpen() || back.hasEnded()) {
            return OptionalLong.empty();
        }
        long waited = System.nanoTime() - refusedAt;
        return OptionalLong.of(Math.max(0, BETWEEN_CALLS.minusNanos(waited).toNanos()));
    }

    /** Runs the timed steps that are due: writing delayed bytes, and reconnecting. */
    void goOn() {
        boolean ripe = forth.ripens() | back.ripens();
        if (ripe && !over) {
            go();
        }
        if (nanosToNextCall().orElse(1) == 0) {
            callAgain();
        }
    }

    private void callAgain() {
        try {
            call();
        } catch (IOException e) {
            refused();
        }
    }

    void ready(SelectionKey key) {
        if (over) {
            return;
        }
        if (key.channel() == called && key.isConnectable() && !connected()) {
            return;
        }
        go();
    }

    /** Called when the link is healed. A connection from before the cut continues, and one that was opened during the cut is closed. */
    void resume() {
        if (bornWhileHeld) {
            hangUp();
        } else {
            forth.hurry();
            back.hurry();
            go();
        }
    }

    void hangUp() {
        over = true;
        for (SocketChannel channel : List.of(caller, called)) {
            try {
                channel.close();
            } catch (IOException e) {
                // The channel is unusable even if close() fails.
            }
        }
    }

    private void call() throws IOException {
        if (!called.isOpen()) {
            called = SocketChannel.open();
        }
        called.configureBlocking(false);
        called.setOption(StandardSocketOptions.TCP_NODELAY, true);
        called.connect(new InetSocketAddress(Ports.HOST, target));
        called.register(selector, SelectionKey.OP_CONNECT, this);
    }

    private boolean connected() {
        try {
            return called.finishConnect();
        } catch (IOException e) {
            refused();
            return false;
        }
    }

    private void refused() {
        refusedAt = System.nanoTime();
        try {
            called.close();
        } catch (IOException e) {
            // The channel is unusable even if close() fails.
        }
        if (System.nanoTime() - end > 0) {
            back.end();
            settle();
        }
    }

    private void go() {
        pump(forth, caller, called);
        pump(back, called, caller);
        settle();
    }

    private void pump(Flow flow, SocketChannel from, SocketChannel to) {
        try {
            if (from.isConnected()) {
                int read = flow.readFrom(from, link::delay);
                link.count(read);
                if (!link.isHeld() && to.isConnected() && flow.isDue() && isOpened()) {
                    flow.writeTo(to);
                }
            }
        } catch (IOException e) {
            // One side has disconnected. While the link is held, the other side's socket stays open.
            forth.end();
            back.end();
        }
    }

    private boolean isOpened() {
        opened = opened || forth.isComplete(opening);
        return opened;
    }

    private void settle() {
        boolean nothingLeft =
                forth.hasEnded() && (forth.isEmpty() || back.hasEnded()) || back.hasEnded() && back.isEmpty();
        boolean nobodyToTell = bornWhileHeld && forth.hasEnded();
        if (nobodyToTell || nothingLeft && !link.isHeld()) {
            hangUp();
        } else {
            listen();
        }
    }

    /** Registers only for the I/O that is possible now. A full buffer is not read into, which applies backpressure to the sender. */
    private void listen() {
        interest(caller, wanted(caller, forth, back));
        interest(called, wanted(called, back, forth));
    }

    private int wanted(SocketChannel channel, Flow out, Flow in) {
        if (channel.isConnectionPending()) {
            return SelectionKey.OP_CONNECT;
        }
        int read = !out.hasEnded() && out.hasRoom() ? SelectionKey.OP_READ : 0;
        int write = in.isDue() && opened && !link.isHeld() ? SelectionKey.OP_WRITE : 0;
        return read | write;
    }

    private void interest(SocketChannel channel, int operations) {
        SelectionKey key = channel.keyFor(selector);
        if (key != null && key.isValid()) {
            key.interestOps(operations);
        }
    }
}
