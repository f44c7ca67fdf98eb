package quorumbook.agent;

import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import quorumbook.agent.worker.WorkerInstance;
import quorumbook.agent.worker.Workers;

/**
 * The addresses of the cluster and the values of the exercise, as the learner's code sees them. It also closes the
 * predefined clients.
 */
public final class Given {

    private static volatile Runnable closeZooKeeper = () -> {};
    private static volatile Runnable closeKafka = () -> {};
    private static volatile LongSupplier session = () -> 0;

    private Given() {}

    /**
     * The exercise's given value with that name.
     *
     * @throws IllegalArgumentException if there is no such value
     */
    public static String value(String name) {
        Map<String, String> given = Workers.environment().values();
        return Optional.ofNullable(given.get(name))
                .orElseThrow(() -> new IllegalArgumentException(
                        "no value is given as \"" + name + "\"; given are " + new TreeSet<>(given.keySet())));
    }

    /** A string argument of the current call of a worker in a fault search. */
    public static String argument(int index) {
        return WorkerInstance.ofCaller().orElseThrow().argument(index);
    }

    /** The ZooKeeper connect string for this JVM. Empty if the cluster has no ZooKeeper. */
    public static String connectString() {
        return Workers.environment().connectString();
    }

    /** The Kafka bootstrap servers for this JVM. Empty if the cluster has no Kafka. */
    public static String bootstrapServers() {
        return Workers.environment().bootstrapServers();
    }

    static void zooKeeperOpened(LongSupplier sessionId, Runnable close) {
        session = sessionId;
        closeZooKeeper = close;
    }

    static void kafkaOpened(Runnable close) {
        closeKafka = close;
    }

    /** The id of the session of {@code zk}, or 0 if there is none. */
    public static long session() {
        return session.getAsLong();
    }

    public static void close() {
        closeZooKeeper.run();
        closeKafka.run();
        zooKeeperOpened(() -> 0, () -> {});
    }
}
