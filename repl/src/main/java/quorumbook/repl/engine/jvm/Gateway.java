package quorumbook.repl.engine.jvm;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import quorumbook.agent.Channel;
import quorumbook.agent.FrameOutput;
import quorumbook.agent.Passage;
import quorumbook.agent.Passage.Kind;
import quorumbook.agent.TunnelStream;

/** The way out of a JVM that has no network: to the addresses that it was given, and to nothing else. */
final class Gateway {
    private static final int CONNECT_MILLIS = 5_000;
    /** In bytes: it makes work here, however short it is. */
    private static final int COST_OF_A_PASSAGE = 16;
    /** Whoever opens one client after the other has room for thousands. */
    private static final int COST_OF_A_CALL = 8 * 1024;

    private final FrameOutput frames;
    private final int mostTunnels;
    private final IntConsumer longAnswers;
    private final Map<Integer, TunnelStream> tunnels = new ConcurrentHashMap<>();
    private final Map<Integer, KeptRequests> kept = new ConcurrentHashMap<>();
    private volatile Set<String> doors = Set.of();
    private volatile Set<String> ensemble = Set.of();
    private volatile boolean closed;

    /** @param longAnswers is told how many bytes come back from servers in long answers */
    Gateway(FrameOutput frames, int mostTunnels, IntConsumer longAnswers) {
        this.frames = frames;
        this.mostTunnels = mostTunnels;
        this.longAnswers = longAnswers;
    }

    /** From now on there are these, {@code host:port} each, and some of them are ZooKeeper's. */
    void open(Set<String> addresses, Set<String> zooKeepers) throws IOException {
        ensemble = Set.copyOf(zooKeepers);
        if (!addresses.equals(doors)) {
            doors = Set.copyOf(addresses);
            byte[] written = String.join(",", addresses).getBytes(StandardCharsets.UTF_8);
            frames.write(Channel.PASSAGE, new Passage(Kind.DOORS, 0, written).bytes());
        }
    }

    /** Takes what the other side says; tells what that and what goes on to a server cost, in bytes or what weighs as much. */
    long heard(byte[] payload) throws IOException {
        Passage passage = Passage.read(payload);
        if (passage.kind() == Kind.CALL) {
            call(passage.tunnel(), new String(passage.content(), StandardCharsets.UTF_8));
            return COST_OF_A_CALL;
        }
        return COST_OF_A_PASSAGE + passed(passage);
    }

    private long passed(Passage passage) throws IOException {
        TunnelStream tunnel = tunnels.get(passage.tunnel());
        if (tunnel != null) {
            tunnel.heard(passage);
        }
        if (passage.kind() != Kind.DATA) {
            return 0;
        }
        KeptRequests requests = kept.get(passage.tunnel());
        return requests == null ? passage.content().length : requests.cost(passage.content());
    }

    /** One too many is refused, as by a server that has no room. */
    private void call(int number, String address) {
        if (!doors.contains(address) || closed || tunnels.size() >= mostTunnels) {
            // Whoever does not take that answer is not heard meanwhile.
            new TunnelStream(number, frames, () -> {}).reset();
            return;
        }
        TunnelStream tunnel = new TunnelStream(number, frames, () -> tunnels.remove(number));
        if (tunnels.putIfAbsent(number, tunnel) == null) {
            Thread thread = new Thread(() -> connect(tunnel, address), "child-jvm-call");
            kept.remove(number);
            if (ensemble.contains(address)) {
                kept.put(number, new KeptRequests());
            }
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void connect(TunnelStream tunnel, String address) {
        int colon = address.lastIndexOf(':');
        Socket socket = new Socket();
        try {
            socket.setTcpNoDelay(true);
            socket.connect(
                    new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))),
                    CONNECT_MILLIS);
            begin(tunnel, socket, ensemble.contains(address));
        } catch (IOException e) {
            tunnel.reset();
        }
    }

    private void begin(TunnelStream tunnel, Socket socket, boolean toZooKeeper) throws IOException {
        if (toZooKeeper) {
            Questions questions = new Questions(new ReconfigFilter(socket.getOutputStream()));
            Answers answers = new Answers(socket.getInputStream(), questions::answered, longAnswers);
            tunnel.begin(socket, answers, questions);
        } else {
            // A broker takes one request at a time.
            tunnel.begin(socket, new Answers(socket.getInputStream(), () -> {}, longAnswers), socket.getOutputStream());
        }
    }

    /** Ends every connection, as a kernel does for a process that is gone. */
    void close() {
        closed = true;
        tunnels.values().forEach(TunnelStream::drop);
    }
}
