package quorumbook.labs.zookeeper;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.Bench;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.fault.ClientLinks;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;

/**
 * The experiment that is foretold: a client asks for a timeout that is too short, creates an ephemeral znode, and its
 * connection ends without a word, as when its process is killed.
 */
final class KilledClient {
    static final String GRANTED_MILLIS = "granted-millis";
    static final String GONE_MILLIS = "gone-after-millis";
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final int CLOSE_MILLIS = 1000;

    private KilledClient() {}

    /** Whether both questions have an answer and the experiment has not been made. */
    static boolean isDue(History history) {
        Set<String> answered = history.all(Event.Predicted.class).stream()
                .map(Event.Predicted::question)
                .collect(Collectors.toSet());
        return answered.containsAll(Set.of(SessionsAndExpiry.GRANTED, SessionsAndExpiry.GONE))
                && history.noted(GONE_MILLIS).isEmpty();
    }

    /** What the experiment has shown. */
    private record Shown(int granted, long gone) {}

    static void run(Bench bench) throws InterruptedException {
        // A client that loses its connection too early is followed by another one.
        Eventually.Sight<Shown> sight = Eventually.look(PATIENCE, () -> kill(bench), shown -> true);
        if (!sight.satisfied()) {
            Exception why = sight.failure().orElseThrow();
            throw new ClusterException(
                    "No client could be killed and outlived by its znode: " + why.getMessage()
                            + ". Look at /cluster: does the server run?",
                    why);
        }
        Shown shown = sight.value();
        bench.journal().note(at -> new Event.Noted(at, GRANTED_MILLIS, Integer.toString(shown.granted())));
        bench.journal().note(at -> new Event.Noted(at, GONE_MILLIS, Long.toString(shown.gone())));
    }

    private static Shown kill(Bench bench) throws IOException, InterruptedException, KeeperException {
        ZooKeeper witness = bench.zooKeeper();
        try (ClientLinks links = ClientLinks.to(bench.cluster())) {
            ZooKeeper client =
                    new ZooKeeper(links.connectString(), bench.given().number("asked"), event -> {});
            String path;
            long killed;
            int granted;
            try {
                require(Eventually.holds(PATIENCE, () -> client.getState().isConnected()), "connected");
                path = client.create(
                        bench.given().value("members") + "-killed-",
                        new byte[0],
                        ZooDefs.Ids.OPEN_ACL_UNSAFE,
                        CreateMode.EPHEMERAL_SEQUENTIAL);
                granted = client.getSessionTimeout();
                killed = System.nanoTime();
                // Closed, not passed again: from now on nothing that the client says arrives.
                links.to(NodeId.zk(1)).close();
            } finally {
                bury(client);
            }
            require(Eventually.holds(PATIENCE, () -> witness.exists(path, false) == null), "given up by the server");
            return new Shown(
                    granted, Duration.ofNanos(System.nanoTime() - killed).toMillis());
        }
    }

    /** In the background: it may take seconds to see that it is alone, and nobody hears it any more. */
    private static void bury(ZooKeeper client) {
        Thread burying = new Thread(
                () -> {
                    try {
                        client.close(CLOSE_MILLIS);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                "quorumbook-killed-client");
        burying.setDaemon(true);
        burying.start();
    }

    private static void require(boolean happened, String what) {
        if (!happened) {
            throw new ClusterException("it was not " + what + " within " + PATIENCE.toSeconds() + " s");
        }
    }

    /** What the last experiment showed under that name. */
    static Optional<Long> shown(History history, String name) {
        return history.noted(name).map(Long::parseLong);
    }
}
