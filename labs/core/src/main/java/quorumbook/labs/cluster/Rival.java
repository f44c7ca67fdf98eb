package quorumbook.labs.cluster;

/** A benchmark baseline, which starts the same servers without Quorumbook. Only the {@code bench} command uses it. */
public interface Rival {
    /** The baseline's label in a table, such as {@code "flags of the official start scripts"}. */
    String words();

    /** Starts servers, and returns when they are ready. */
    Running launch(ClusterSpec spec, Run run) throws Exception;

    /** Servers that are running. Closing this object shuts them down. */
    interface Running extends AutoCloseable {
        /** The ZooKeeper connect string, or an empty string if there is no ZooKeeper. */
        String connectString();

        /** Kafka's {@code bootstrap.servers}, or an empty string if there is no Kafka. */
        String bootstrapServers();
    }
}
